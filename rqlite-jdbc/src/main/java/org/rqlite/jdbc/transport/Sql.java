// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.transport;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// An SQL text with the values of its parameters.
///
/// @param text one statement or several
/// @param arguments each a `Long`, a `Double`, a `String`, a `byte[]` or null; not changed afterwards
public record Sql(String text, List<@Nullable Object> arguments) {}
