// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.peer;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.jspecify.annotations.Nullable;
import org.rqlite.engine.log.ByteReader;
import org.rqlite.engine.log.ByteWriter;
import org.rqlite.engine.log.EntryFormatException;
import org.rqlite.security.Caller;
import org.rqlite.store.peer.PeerException.Kind;
import org.rqlite.store.wait.Deadlines;

/// One long-lived call to another node that carries small questions and requests, packed, each with a reply of its
/// own. Any thread may send.
///
/// One message is under way until the other node has taken it; what comes meanwhile goes with the next. Nothing
/// waits for a clock: whoever finds nothing under way sends what waits, else the thread that hears of the taking.
///
/// What waits was certainly not sent. What was sent and has no reply when the stream ends is of unknown fate (S9).
final class PeerStream extends ClientCall.Listener<byte[]> {
    static final int MESSAGE_BYTES_MAX = 256 << 10; // one frame more may go above
    static final int LETTERS_MAX = 512; // in one message
    static final int WAITING_MAX = 4096;
    static final long WAITING_BYTES_MAX = 64L << 20;
    private static final Duration USE_MAX = Duration.ofMinutes(5); // leaves the last frame most of the call's time
    private static final int AHEAD = 4; // messages that may have arrived before they are read

    private final String address;
    private final Greeting self;
    private final ManagedChannel channel;
    private final ClientCall<byte[], byte[]> call;
    private final Deadlines deadlines;
    private final long retireNanos;
    private final ReentrantLock lock = new ReentrantLock();
    private final ArrayDeque<Sent> waiting = new ArrayDeque<>(); // guarded by lock: not sent
    private final Map<Long, Sent> sent = new HashMap<>(); // guarded by lock: without a reply
    private long waitingBytes; // guarded by lock
    private long numbers; // guarded by lock: frames numbered so far
    private boolean inFlight; // guarded by lock: a message was not taken yet
    private boolean sending; // guarded by lock: a thread is between taking frames and having sent them
    private boolean retired; // guarded by lock: takes no more frames, ends when none waits
    private @Nullable PeerException over; // guarded by lock: why the stream has ended
    private volatile boolean usable = true; // neither retired nor over
    private volatile boolean stands; // there is a connection
    private final ReentrantLock wire = new ReentrantLock(); // held while the call is used; taken last
    private boolean cancelled; // guarded by wire
    private volatile @Nullable Greeting other; // who answers; set before the first reply
    private volatile @Nullable UUID id; // by the other node; set before the first reply

    private PeerStream(
            String address,
            Greeting self,
            ManagedChannel channel,
            ClientCall<byte[], byte[]> call,
            Duration longest,
            Deadlines deadlines) {
        this.address = address;
        this.self = self;
        this.channel = channel;
        this.call = call;
        this.deadlines = deadlines;
        this.retireNanos = System.nanoTime() + Math.min(longest.toNanos() / 2, USE_MAX.toNanos());
    }

    /// Calls a node; the stream may be used at once.
    ///
    /// @param longest time of the call; it takes frames for half of that, and for five minutes at most
    /// @param caller in whose name all its frames go
    static PeerStream open(
            String address,
            Caller caller,
            ManagedChannel channel,
            Greeting self,
            Duration longest,
            Deadlines deadlines) {
        var options = CallOptions.DEFAULT.withDeadlineAfter(longest.toNanos(), TimeUnit.NANOSECONDS);
        var stream = new PeerStream(address, self, channel, channel.newCall(Wire.STREAM, options), longest, deadlines);
        stream.call.start(stream, Wire.headers(self, caller));
        stream.call.request(AHEAD);
        return stream;
    }

    /// Whether frames may still be sent, by a node that is in this cluster.
    boolean isOpen(Optional<UUID> cluster) {
        return usable && self.cluster().equals(cluster) && System.nanoTime() - retireNanos < 0;
    }

    /// Whether a connection was made.
    boolean stands() {
        return stands;
    }

    /// What it was opened on.
    ManagedChannel channel() {
        return channel;
    }

    /// Who answers.
    ///
    /// @throws IllegalStateException before the first reply
    Greeting other() {
        var known = other;
        if (known == null) throw new IllegalStateException("no reply yet");
        return known;
    }

    /// What the other node calls this stream.
    UUID id() {
        var known = id;
        if (known == null) throw new IllegalStateException("no reply yet");
        return known;
    }

    /// Sends a frame.
    ///
    /// @param frame fails with `UNREACHABLE`, `TIMEOUT` or `REFUSED` if it was certainly not sent, else with
    ///     `UNKNOWN_FATE`
    /// @param timeout longest wait for the reply
    void send(Sent frame, Duration timeout) {
        send(frame, timeout, () -> false);
    }

    /// The same, with a wait that can be extended until the stream ends.
    ///
    /// @param extended whether to go on waiting after `timeout` for the reply to a frame that was sent
    void send(Sent frame, Duration timeout, BooleanSupplier extended) {
        boolean free;
        lock.lock();
        try {
            if (over != null || retired) {
                frame.fail(
                        over != null
                                ? over
                                : new PeerException(Kind.UNREACHABLE, address + ": the stream was given up"));
                return;
            }
            if (waiting.size() >= WAITING_MAX || waitingBytes + frame.body().length > WAITING_BYTES_MAX) {
                frame.fail(new PeerException(Kind.REFUSED, address + ": too many requests wait to be sent"));
                return;
            }
            waiting.add(frame);
            waitingBytes += frame.body().length;
            free = !inFlight && !sending;
        } finally {
            lock.unlock();
        }
        if (free) sendWaiting();
        if (frame.reply().isDone()) return;
        frame.endsBy(deadlines.in(
                timeout, () -> isSent(frame) && extended.getAsBoolean(), () -> giveUp(frame, "no answer in time")));
    }

    private boolean isSent(Sent frame) {
        lock.lock();
        try {
            return sent.containsKey(frame.number());
        } finally {
            lock.unlock();
        }
    }

    /// Waits no longer for a reply.
    void giveUp(Sent frame, String why) {
        Kind kind;
        lock.lock();
        try {
            if (waiting.remove(frame)) {
                waitingBytes -= frame.body().length;
                kind = Kind.TIMEOUT;
            } else if (sent.remove(frame.number(), frame)) {
                kind = Kind.UNKNOWN_FATE;
                if (frame.kind() == Frame.RUN) waiting.add(dropping(frame.number()));
            } else {
                return; // the reply came
            }
        } finally {
            lock.unlock();
        }
        frame.fail(new PeerException(kind, address + ": " + why));
        sendWaiting();
    }

    /// Tells the other node that nobody will fetch the results of a request.
    void drop(long number) {
        lock.lock();
        try {
            if (over != null) return;
            waiting.add(dropping(number));
        } finally {
            lock.unlock();
        }
        sendWaiting();
    }

    private static Sent dropping(long number) {
        var frame = new Sent(Frame.DROP, new byte[0]);
        frame.number(number);
        return frame;
    }

    /// Takes no more frames and ends when all that were sent have their replies.
    void retire() {
        lock.lock();
        try {
            retired = true;
            usable = false;
        } finally {
            lock.unlock();
        }
        sendWaiting();
    }

    /// Ends the stream now.
    void cancel(String why) {
        wire.lock();
        try {
            cancelled = true;
            call.cancel(why, new PeerException(Kind.UNREACHABLE, why));
        } finally {
            wire.unlock();
        }
    }

    @Override
    public void onReady() {
        stands = true;
        sendWaiting();
    }

    @Override
    public void onHeaders(Metadata headers) {
        var greeting = headers.get(Wire.GREETING);
        var name = headers.get(Wire.STREAM_ID);
        if (greeting == null || name == null) return; // found out at the first reply
        try {
            other = GreetingCodec.decode(greeting);
            id = new ByteReader(ByteBuffer.wrap(name)).getUuid();
        } catch (EntryFormatException e) {
            cancel("it does not say who it is: " + e.getMessage());
        }
    }

    @Override
    public void onMessage(byte[] message) {
        call.request(1);
        if (other == null || id == null) {
            cancel("it does not say who it is");
            return;
        }
        try {
            var replies = Reply.read(message);
            var ended = new ArrayList<Sent>(replies.size());
            var ends = new ArrayList<Reply>(replies.size());
            take(replies, ended, ends);
            sendWaiting();
            for (var i = 0; i < ended.size(); i++) ended.get(i).end(ends.get(i));
        } catch (EntryFormatException e) {
            cancel("a damaged reply: " + e.getMessage());
        }
    }

    private void take(List<Reply> replies, List<Sent> ended, List<Reply> ends) {
        lock.lock();
        try {
            for (var reply : replies) {
                var number = switch (reply) {
                    case Reply.Taken _ -> 0L;
                    case Reply.Answered answered -> answered.number();
                    case Reply.Results results -> results.number();
                    case Reply.Large large -> large.number();
                    case Reply.Refused refused -> refused.number();
                    case Reply.Broken broken -> broken.number();
                };
                if (number == 0) {
                    inFlight = false;
                    continue;
                }
                var frame = sent.remove(number);
                if (frame == null) continue; // nobody waits any more
                ended.add(frame);
                ends.add(reply);
            }
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        List<Sent> unsent;
        List<Sent> unknown;
        // the other node refuses a stream before it takes anything
        var ending = status.isOk() ? Status.UNAVAILABLE.withDescription("the other node ended the stream") : status;
        var why = Failure.of(address, ending, trailers, false);
        usable = false;
        lock.lock();
        try {
            over = why;
            unsent = List.copyOf(waiting);
            unknown = List.copyOf(sent.values());
            waiting.clear();
            sent.clear();
        } finally {
            lock.unlock();
        }
        var refused = Refusal.in(trailers).isPresent();
        var broke = new PeerException(Kind.UNKNOWN_FATE, "the connection broke: " + why.getMessage());
        for (var frame : unsent) frame.fail(why);
        for (var frame : unknown) frame.fail(refused ? why : broke);
    }

    /// Sends what waits if nothing is under way.
    private void sendWaiting() {
        while (true) {
            byte[] message;
            lock.lock();
            try {
                if (sending || over != null) return;
                // a request without a reply may yet have to be dropped
                if (retired && waiting.isEmpty() && sent.isEmpty()) {
                    sending = true; // for ever: nothing follows
                    message = new byte[0];
                } else {
                    if (inFlight || waiting.isEmpty() || !call.isReady()) return;
                    message = pack();
                    inFlight = true;
                    sending = true;
                }
            } finally {
                lock.unlock();
            }
            put(message);
            if (message.length == 0) return;
            lock.lock();
            try {
                sending = false;
                if (inFlight) return;
            } finally {
                lock.unlock();
            }
        }
    }

    /// Sends a message; an empty one ends the sending.
    private void put(byte[] message) {
        wire.lock();
        try {
            if (cancelled) return; // gRPC would throw; what became of the frames, onClose says
            if (message.length == 0) call.halfClose();
            else call.sendMessage(message);
        } finally {
            wire.unlock();
        }
    }

    private byte[] pack() {
        var out = new ByteWriter(Math.clamp(waitingBytes + 16L * waiting.size(), 16, 2 * MESSAGE_BYTES_MAX));
        for (var count = 0; count < LETTERS_MAX && !waiting.isEmpty() && out.size() < MESSAGE_BYTES_MAX; count++) {
            var frame = waiting.remove();
            waitingBytes -= frame.body().length;
            if (frame.kind() != Frame.DROP) {
                frame.number(++numbers);
                sent.put(numbers, frame);
            }
            Frame.put(out, frame.kind(), frame.number(), frame.body());
        }
        return out.toArray();
    }
}
