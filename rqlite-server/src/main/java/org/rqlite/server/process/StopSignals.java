// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.process;

import java.lang.System.Logger.Level;
import java.util.Map;
import org.rqlite.formation.StopRequest;
import sun.misc.Signal;

/// The signals that stop a node in order.
///
/// A shutdown hook would not do: the process would end as killed, not with code 0, and the log ends with the hooks.
public final class StopSignals {
    private static final System.Logger LOG = System.getLogger(StopSignals.class.getName());
    private static final Map<String, String> GO_NAMES = Map.of("INT", "interrupt", "TERM", "terminated");

    private StopSignals() {}

    /// Takes over SIGINT and SIGTERM of this process, and logs each of them.
    public static StopRequest install() {
        var stop = new StopRequest();
        GO_NAMES.forEach((signal, name) -> Signal.handle(new Signal(signal), _ -> {
            LOG.log(Level.INFO, "received signal \"" + name + "\"");
            stop.request();
        }));
        return stop;
    }
}
