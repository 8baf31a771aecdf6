// SPDX-License-Identifier: Apache-2.0
package org.rqlite.backup;

import java.time.Duration;

/// Which backups stay. The newest always does.
public sealed interface Keep {
    record All() implements Keep {}

    record Newest(long count) implements Keep {}

    record Days(long count) implements Keep {}

    /// Whether a backup stays.
    ///
    /// @param newer how many backups are newer than this one
    default boolean keeps(int newer, Duration age) {
        return switch (this) {
            case All _ -> true;
            case Newest(var count) -> newer < count;
            case Days(var count) -> newer == 0 || age.toDays() < count;
        };
    }
}
