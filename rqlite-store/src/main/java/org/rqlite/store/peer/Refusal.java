// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.peer;

import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.rqlite.engine.log.ByteReader;
import org.rqlite.engine.log.ByteWriter;
import org.rqlite.engine.log.EntryFormatException;

/// Why a node does nothing of what it was asked for. Its bytes never change, so that every release can read them.
///
/// @param kind of `OTHER_PROTOCOL`, `OTHER_CLUSTER`, `REFUSED`
/// @param text for people
/// @param stopping whether the node refuses because it stops
record Refusal(PeerException.Kind kind, String text, boolean stopping) {
    static final Refusal STOPPING = new Refusal(PeerException.Kind.REFUSED, "this node is stopping", true);

    private static final int STOPPING_TAG = 4; // every release takes a tag that it does not know for REFUSED

    Refusal(PeerException.Kind kind, String text) {
        this(kind, text, false);
    }

    static Refusal because(String text) {
        return new Refusal(PeerException.Kind.REFUSED, text);
    }

    /// What the caller throws.
    PeerException from(String address) {
        return new PeerException(kind, address + ": " + text, stopping);
    }

    /// Ends a call with this.
    void close(ServerCall<?, ?> call) {
        var trailers = new Metadata();
        trailers.put(Wire.REFUSAL, encode());
        call.close(Status.FAILED_PRECONDITION.withDescription("refused"), trailers);
    }

    /// What ended a call, if it was a refusal.
    static Optional<Refusal> in(Metadata trailers) {
        return Optional.ofNullable(trailers.get(Wire.REFUSAL)).map(Refusal::decode);
    }

    byte[] encode() {
        var out = new ByteWriter(64);
        out.put(
                switch (kind) {
                    case OTHER_PROTOCOL -> 1;
                    case OTHER_CLUSTER -> 2;
                    case REFUSED, UNREACHABLE, TIMEOUT, NOT_A_NODE, UNKNOWN_FATE -> stopping ? STOPPING_TAG : 3;
                });
        out.putText(text);
        return out.toArray();
    }

    static Refusal decode(byte[] bytes) {
        try {
            var in = new ByteReader(ByteBuffer.wrap(bytes));
            var tag = in.get();
            var kind = switch (tag) {
                case 1 -> PeerException.Kind.OTHER_PROTOCOL;
                case 2 -> PeerException.Kind.OTHER_CLUSTER;
                default -> PeerException.Kind.REFUSED;
            };
            var text = in.getText();
            return new Refusal(kind, text, tag == STOPPING_TAG || EarlierFaults.isStopping(text));
        } catch (EntryFormatException e) {
            return because("refused, but the reason is damaged: " + e.getMessage());
        }
    }
}
