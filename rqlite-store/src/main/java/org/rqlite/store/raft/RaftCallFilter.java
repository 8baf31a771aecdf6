// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.raft;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.util.ProtoUtils;
import org.rqlite.store.disk.VoteFolder;

/// Stands at the node-to-node port: lets through what nodes say to each other, unless a division is just being
/// opened, and holds a vote back until the folder of Ratis's vote file is forced (S12).
///
/// Ratis serves its administration and its clients on the same port, to anyone: those calls could change the
/// members or delete the group. We make them in process, so from outside they are refused (A9).
///
/// Nor does Ratis look for whom a message is meant, or who answered: a node that has got the address of another would
/// count twice towards a majority (I1). Such messages are refused, too.
final class RaftCallFilter implements ServerInterceptor {
    private static final System.Logger LOG = System.getLogger(RaftCallFilter.class.getName());
    private static final String PEERS = "ratis.grpc.RaftServerProtocolService";
    private static final String NODES = "org.rqlite.Peer"; // our own service, which checks its own calls
    static final String VOTE = PEERS + "/requestVote";
    static final String APPEND = PEERS + "/appendEntries";

    private final String self;
    private final Supplier<Optional<VoteFolder>> votes;
    private final SnapshotCalls calls;
    private final OpeningGate gate = new OpeningGate();
    private volatile Optional<UUID> open = Optional.empty(); // the group whose messages Ratis takes
    private volatile boolean isQuiet; // once it has logged a message to another group, or has had a group
    private volatile boolean halted;

    /// Told of each call of a leader for a snapshot, before Ratis is. Must not block.
    @FunctionalInterface
    interface SnapshotCalls {
        /// A leader calls.
        ///
        /// @param firstIndex where its log begins
        void heard(String leaderId, long firstIndex);
    }

    /// @param self id of this node
    /// @param votes the folder of the group; empty while there is none
    RaftCallFilter(String self, Supplier<Optional<VoteFolder>> votes, SnapshotCalls calls) {
        this.self = self;
        this.votes = votes;
        this.calls = calls;
    }

    /// Opens a division while nothing that other nodes say reaches Ratis.
    <T> T shut(OpeningGate.Opening<T> opening) throws IOException {
        return gate.shut(opening);
    }

    /// Says which group Ratis has. It would log a stack trace for each message to another one, and a node that has
    /// replaced a member gets those until it has joined.
    void groupIs(Optional<UUID> cluster) {
        if (cluster.isPresent()) isQuiet = true;
        open = cluster;
    }

    /// From now on the node neither votes nor takes entries (A14).
    void halt() {
        halted = true;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        var method = call.getMethodDescriptor();
        if (NODES.equals(method.getServiceName())) return next.startCall(call, headers);
        if (!PEERS.equals(method.getServiceName())) {
            LOG.log(Level.DEBUG, () -> "refused a call method=" + method.getFullMethodName());
            call.close(Status.PERMISSION_DENIED.withDescription("not served to the outside"), new Metadata());
            return new ServerCall.Listener<>() {};
        }
        var served = VOTE.equals(method.getFullMethodName()) ? new ForcedReply<>(call) : call;
        return new Heard<>(call, next.startCall(served, headers));
    }

    /// The id of the node for which a message of Ratis is meant.
    static Optional<String> addressee(Object message) {
        return head(message).map(request -> request.getReplyId().toStringUtf8());
    }

    private static Optional<RaftRpcRequestProto> head(Object message) {
        return switch (message) {
            case AppendEntriesRequestProto request -> Optional.of(request.getServerRequest());
            case RequestVoteRequestProto request -> Optional.of(request.getServerRequest());
            case InstallSnapshotRequestProto request -> Optional.of(request.getServerRequest());
            case StartLeaderElectionRequestProto request -> Optional.of(request.getServerRequest());
            default -> Optional.empty();
        };
    }

    private boolean isOfOpenGroup(RaftRpcRequestProto head) {
        var cluster =
                Optional.of(ProtoUtils.toRaftGroupId(head.getRaftGroupId()).getUuid());
        if (cluster.equals(open)) return true;
        if (!isQuiet) {
            isQuiet = true;
            LOG.log(
                    Level.INFO,
                    () -> "node %s takes this node for a member of cluster %s, which it has not joined yet"
                            .formatted(head.getRequestorId().toStringUtf8(), cluster.get()));
        }
        return false;
    }

    private void overhear(Object message) {
        if (message instanceof InstallSnapshotRequestProto request && request.hasNotification()) {
            calls.heard(
                    request.getServerRequest().getRequestorId().toStringUtf8(),
                    request.getNotification().getFirstAvailableTermIndex().getIndex());
        }
    }

    /// The messages of a leader or a candidate.
    private final class Heard<Q, A> extends SimpleForwardingServerCallListener<Q> {
        private final ServerCall<Q, A> call;
        private boolean refused; // one thread at a time, by gRPC's rule

        Heard(ServerCall<Q, A> call, ServerCall.Listener<Q> listener) {
            super(listener);
            this.call = call;
        }

        @Override
        public void onMessage(Q message) {
            if (refused) return;
            if (halted) {
                refuse("node " + self + " has stopped");
                return;
            }
            var meant = addressee(message).orElse(self);
            if (!meant.equals(self)) {
                refuse("node " + self + " answers at the address of node " + meant);
                return;
            }
            if (gate.pass(() -> take(message))) return;
            LOG.log(Level.WARNING, "opening the log takes long, a call is refused");
            refuse("the log is being opened");
        }

        private void take(Q message) {
            if (head(message).map(RaftCallFilter.this::isOfOpenGroup).orElse(true)) {
                overhear(message);
                super.onMessage(message);
            } else {
                refuse("node " + self + " is not in this cluster");
            }
        }

        private void refuse(String why) {
            refused = true;
            call.close(Status.UNAVAILABLE.withDescription(why), new Metadata());
        }

        @Override
        public void onHalfClose() {
            if (!refused) super.onHalfClose();
        }
    }

    /// A call whose answer leaves only after the vote is on the disk.
    private final class ForcedReply<Q, A> extends SimpleForwardingServerCall<Q, A> {
        private boolean failed; // one thread at a time, by gRPC's rule

        ForcedReply(ServerCall<Q, A> call) {
            super(call);
        }

        @Override
        public void sendMessage(A message) {
            try {
                var folder = votes.get();
                if (folder.isPresent()) folder.get().force();
            } catch (IOException e) {
                failed = true;
                LOG.log(Level.ERROR, "cannot force the vote, it is not sent", e);
                super.close(Status.UNAVAILABLE.withDescription("vote not on disk"), new Metadata());
                return;
            }
            super.sendMessage(message);
        }

        @Override
        public void close(Status status, Metadata trailers) {
            if (!failed) super.close(status, trailers);
        }
    }
}
