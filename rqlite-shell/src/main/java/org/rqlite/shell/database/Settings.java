// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.database;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.rqlite.shell.failure.ShellException;

/// What the user has chosen for statements.
public final class Settings {
    private final Set<Switch> on = EnumSet.noneOf(Switch.class);
    private String consistency = "weak";

    public enum Switch {
        BAIL,
        BLOBARRAY,
        CHANGES,
        FORCEWRITES,
        PAGER,
        TIMER
    }

    public boolean isOn(Switch which) {
        return on.contains(which);
    }

    /// `on` or `off`.
    public String position(Switch which) {
        return isOn(which) ? "on" : "off";
    }

    public void turn(Switch which, String position) {
        switch (position) {
            case "on" -> on.add(which);
            case "off" -> on.remove(which);
            default -> throw new ShellException("invalid option '" + position + "'. Use 'on' or 'off' (default)");
        }
    }

    public String consistency() {
        return consistency;
    }

    public void consistency(String level) {
        if (!List.of("none", "weak", "linearizable", "strong").contains(level))
            throw new ShellException(
                    "invalid consistency '" + level + "'. Use 'none', 'weak', 'linearizable', or 'strong'");
        consistency = level;
    }
}
