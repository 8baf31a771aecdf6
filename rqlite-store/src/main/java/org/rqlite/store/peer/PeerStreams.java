// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.peer;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.rqlite.security.Caller;
import org.rqlite.security.Credentials;
import org.rqlite.store.wait.Deadlines;

/// The streams to other nodes, one for each address and caller. Any thread.
final class PeerStreams implements AutoCloseable {
    private static final int OPEN_MAX = 256;

    private final Supplier<Greeting> self;
    private final Channels channels;
    private final Duration longest;
    private final Deadlines deadlines = Deadlines.start("peer-deadlines");
    private final ReentrantLock opening = new ReentrantLock();
    private final Map<Key, PeerStream> open = new ConcurrentHashMap<>(); // written under opening

    private record Key(String address, Caller caller) {}

    /// @param self this node as it stands
    /// @param longest time of one line
    PeerStreams(Supplier<Greeting> self, Channels channels, Duration longest) {
        this.self = self;
        this.channels = channels;
        this.longest = longest;
    }

    /// The stream to a node, which may not stand yet.
    ///
    /// @throws PeerException if that is no address, or this node is stopping
    PeerStream to(String address, Caller caller) throws PeerException {
        var key = new Key(address, caller);
        var greeting = self.get();
        var known = open.get(key);
        if (known != null && known.stands() && !known.channel().isShutdown() && known.isOpen(greeting.cluster())) {
            return known;
        }
        opening.lock();
        try {
            var now = open.get(key);
            var channel = channels.to(address); // another one, if that is not worth waiting for any more
            if (now != null && now.channel().equals(channel) && now.isOpen(greeting.cluster())) return now;
            if (now != null) end(now);
            if (now == null && open.size() >= OPEN_MAX) giveUpOne();
            var stream = PeerStream.open(address, caller, channel, greeting, longest, deadlines);
            open.put(key, stream);
            return stream;
        } finally {
            opening.unlock();
        }
    }

    /// Ends the waits of the streams, and those of other calls.
    Deadlines deadlines() {
        return deadlines;
    }

    private static void end(PeerStream stream) {
        if (stream.stands()) stream.retire();
        else stream.cancel("there is no connection");
    }

    private void giveUpOne() {
        // a client's, if there is one: the others carry the rounds of reads
        var one = Collections.min(
                open.entrySet(),
                Comparator.comparing(entry -> entry.getKey().caller().equals(Credentials.ANONYMOUS)));
        open.remove(one.getKey());
        end(one.getValue());
    }

    /// Ends the waits; the calls end with their connections.
    @Override
    public void close() {
        deadlines.close();
    }
}
