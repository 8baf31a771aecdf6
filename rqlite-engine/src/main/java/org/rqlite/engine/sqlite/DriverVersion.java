// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.util.Optional;
import org.sqlite.SQLiteJDBCLoader;

/// The version of sqlite-jdbc. The engine uses the driver's internals (A5), and another SQLite could make another
/// database of the same log (I2).
public final class DriverVersion {
    /// The one that the engine is built with.
    static final String EXPECTED = "3.54.1.0";

    private DriverVersion() {}

    /// Compares it with the driver on the class path or module path. Loads neither SQLite nor the rest of the engine.
    ///
    /// @return what is wrong and how to mend it; empty if nothing is
    public static Optional<String> mismatch() {
        try {
            return mismatch(SQLiteJDBCLoader.getVersion());
        } catch (LinkageError _) {
            return mismatch("none");
        }
    }

    static Optional<String> mismatch(String found) {
        if (found.equals(EXPECTED)) return Optional.empty();
        return Optional.of(("rqlite needs org.xerial:sqlite-jdbc %1$s, but the application has %2$s: pin the version."
                        + " In Maven with Spring Boot, set the property <sqlite-jdbc.version>%1$s</sqlite-jdbc.version>;"
                        + " in other Maven builds, name it in <dependencyManagement>; in Gradle, use"
                        + " implementation(\"org.xerial:sqlite-jdbc\") { version { strictly(\"%1$s\") } }")
                .formatted(EXPECTED, found));
    }
}
