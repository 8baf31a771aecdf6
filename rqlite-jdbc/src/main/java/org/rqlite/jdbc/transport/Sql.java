// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.transport;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// An SQL text with the values of its parameters.
///
/// @param text one statement or several
/// @param arguments each a `Long`, a `Double`, a `String`, a `byte[]` or null; not changed afterwards
/// @param needsRowid whether a transaction must tell the rowid that it inserts, and then keep to it
public record Sql(String text, List<@Nullable Object> arguments, boolean needsRowid) {
    /// A text whose rowid nobody asks for.
    public Sql(String text, List<@Nullable Object> arguments) {
        this(text, arguments, false);
    }
}
