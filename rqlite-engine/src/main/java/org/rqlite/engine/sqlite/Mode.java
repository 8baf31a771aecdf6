// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

/// How statements run. From feature level 5 on it shows neither in their results nor in the database (S18).
///
/// @param guarded whether each row change gets a savepoint. Otherwise the caller undoes what [Writer#needsUndo]
///     asks for.
/// @param grouped whether the request shares its transaction with others, and can still be run again alone
record Mode(Compiled compiled, boolean guarded, boolean grouped) {
    static Mode inGroup(Writer writer) {
        return new Mode(new Compiled.Kept(writer.statements()), false, true);
    }

    static Mode alone(Writer writer) {
        return new Mode(new Compiled.Fresh(writer.connection()), false, false);
    }

    static Mode inDraft(Writer writer) {
        return new Mode(new Compiled.Kept(writer.statements()), false, false);
    }

    Mode withSavepoints() {
        return new Mode(compiled, true, grouped);
    }
}
