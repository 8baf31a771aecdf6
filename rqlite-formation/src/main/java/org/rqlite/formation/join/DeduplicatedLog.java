// SPDX-License-Identifier: Apache-2.0
package org.rqlite.formation.join;

import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.Map;

/// The log of a retry loop, which does not repeat its last line on a subject. For the loop's thread only.
public final class DeduplicatedLog {
    private final System.Logger logger;
    private final Map<String, String> last = new HashMap<>(); // by subject

    public DeduplicatedLog(System.Logger logger) {
        this.logger = logger;
    }

    /// Logs a line; at DEBUG if it equals the last line on this subject, such as a target.
    public void log(Level level, String subject, String line) {
        var repeated = line.equals(last.put(subject, line));
        logger.log(repeated ? Level.DEBUG : level, line);
    }

    /// Lets the next line on this subject count as new.
    void forget(String subject) {
        last.remove(subject);
    }
}
