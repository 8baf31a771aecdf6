// SPDX-License-Identifier: Apache-2.0
package org.rqlite.formation.join;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.rqlite.api.Formation.Roll;
import org.rqlite.api.disco.HostPort;

/// Tells the listed nodes that do not run from those that merely do not answer (I7).
///
/// The system accepts connections for a process that is paused or starved, and such a node may have founded a cluster.
/// A node that does not run yet can be passed over: it listens before it looks at its own list, so it will see this
/// one.
final class Attendance {
    private static final Duration REACH_MAX = Duration.ofSeconds(2);
    private static final int HANG_UP_MILLIS = 250; // in which a proxy finds that nobody is behind it

    private final FormationConfig config;
    private final HostLookup names = new HostLookup();

    Attendance(FormationConfig config) {
        this.config = config;
    }

    /// Takes it; a few seconds at most, and no time if the expected number is a majority of the list.
    ///
    /// @param found where the targets are
    Roll take(Map<JoinTarget, Located> found) throws InterruptedException {
        var answering = new LinkedHashSet<String>();
        var unheard = new ArrayList<JoinTarget>();
        var listsSelf = false;
        for (var entry : found.entrySet()) {
            if (config.self().is(entry.getKey(), entry.getValue())) listsSelf = true;
            else if (entry.getValue() instanceof Located.At at) answering.add(at.raftAddress());
            else unheard.add(entry.getKey());
        }
        var size = answering.size() + unheard.size() + (listsSelf ? 1 : 0);
        var matters = Roll.allowsTwoFoundings(config.boot().expect(), size);
        return new Roll(size, List.copyOf(answering), matters ? stalled(unheard) : List.of());
    }

    private List<String> stalled(List<JoinTarget> unheard) throws InterruptedException {
        var looks = new LinkedHashMap<JoinTarget, Future<Boolean>>();
        try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var target : unheard) looks.put(target, executor.submit(() -> mayRun(target.address())));
            var stalled = new ArrayList<String>();
            for (var look : looks.entrySet()) {
                if (look.getValue().get()) stalled.add(look.getKey().text());
            }
            return stalled;
        } catch (ExecutionException e) {
            throw new IllegalStateException("cannot look at " + Targets.text(unheard), e.getCause());
        }
    }

    private boolean mayRun(HostPort address) throws InterruptedException {
        try {
            return switch (names.look(address.host(), REACH_MAX)) {
                case KNOWN -> address.sockets().stream().anyMatch(Attendance::keepsConnection);
                case UNKNOWN -> false;
                case UNANSWERED -> true;
            };
        } catch (UnknownHostException _) { // the name has just gone
            return false;
        }
    }

    private static boolean keepsConnection(InetSocketAddress address) {
        var connected = false;
        try (var socket = new Socket()) {
            socket.connect(address, (int) REACH_MAX.toMillis());
            connected = true;
            socket.setSoTimeout(HANG_UP_MILLIS);
            return socket.getInputStream().read() >= 0;
        } catch (SocketTimeoutException _) { // a machine that is off cannot be told from one that is cut off
            return connected;
        } catch (IOException _) { // refused, reset, or no route
            return false;
        }
    }
}
