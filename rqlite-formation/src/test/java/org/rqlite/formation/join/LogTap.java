// SPDX-License-Identifier: Apache-2.0
package org.rqlite.formation.join;

import java.util.List;
import org.rqlite.testkit.TakenLog;

/// The log of this module, with the prefixes that the server gives its loggers. A test that uses it runs alone.
final class LogTap implements AutoCloseable {
    private static final String MODULE = "org.rqlite.formation";

    private final TakenLog log = new TakenLog(MODULE);

    List<String> lines() {
        return log.events().stream().map(LogTap::line).toList();
    }

    private static String line(TakenLog.Event event) {
        var name = event.logger().substring(MODULE.length() + 1);
        var level = event.level().equals("INFO") ? "" : "[" + event.level().replace("WARNING", "WARN") + "] ";
        return "[" + (name.startsWith("cluster-") ? name : "rqlited") + "] " + level + event.text();
    }

    @Override
    public void close() {
        log.close();
    }
}
