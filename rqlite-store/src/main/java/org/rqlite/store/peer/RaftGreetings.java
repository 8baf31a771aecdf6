// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.peer;

import static java.util.function.Predicate.not;

import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.Channel;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ClientInterceptor;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.rqlite.engine.log.EntryFormatException;

/// Says with each of Ratis's calls who speaks and who is meant, and refuses a call that has either wrong. Ratis's own
/// messages name nodes by id alone, which a copy (S23) and a later incarnation (S1) share. Earlier releases send
/// neither
/// header, and ignore both.
///
/// @param self this node as it stands now; must not block
/// @param incarnationOf a member by its id, as this node's log has it; must not block
/// @param isAccepted whether a caller is where this node takes it to be; must not block
public record RaftGreetings(
        Supplier<Greeting> self, Function<String, Optional<UUID>> incarnationOf, Predicate<Greeting> isAccepted)
        implements ClientInterceptor, ServerInterceptor {
    /// Whether a call that was let in is known to be meant for this incarnation of the node.
    ///
    /// @param headers of the call
    /// @return false if the caller has not said whom it means
    public static boolean namesAddressee(Metadata headers) {
        return headers.containsKey(Wire.ADDRESSEE);
    }

    /// The authority of `next` is the id of the node that is called.
    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        var greeting = self.get();
        var node = greeting.member();
        // A newcomer that has caught up in part may find its id among the voters, where it means an earlier
        // incarnation.
        if (incarnationOf
                .apply(node.id())
                .filter(not(node.incarnation()::equals))
                .isPresent())
            throw Status.UNAVAILABLE
                    .withDescription("this node has not joined yet")
                    .asRuntimeException();
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void start(ClientCall.Listener<A> listener, Metadata headers) {
                headers.put(Wire.GREETING, GreetingCodec.encode(greeting));
                incarnationOf.apply(next.authority()).ifPresent(meant -> headers.put(Wire.ADDRESSEE, meant.toString()));
                super.start(listener, headers);
            }
        };
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        var isOurs = PeerService.NAME.equals(call.getMethodDescriptor().getServiceName());
        var refusal = isOurs ? Optional.<String>empty() : refusal(headers);
        if (refusal.isEmpty()) return next.startCall(call, headers);
        call.close(Status.UNAVAILABLE.withDescription(refusal.get()), new Metadata());
        return new ServerCall.Listener<>() {};
    }

    private Optional<String> refusal(Metadata headers) {
        var node = self.get().member();
        var meant = headers.get(Wire.ADDRESSEE);
        if (meant != null && !meant.equals(node.incarnation().toString()))
            return Optional.of("node %s answers here, but another data directory is meant".formatted(node.id()));
        return caller(headers)
                .filter(isAccepted.negate())
                .map(Greeting::member)
                .map(from -> "node %s does not know node %s at %s".formatted(node.id(), from.id(), from.raftAddress()));
    }

    private static Optional<Greeting> caller(Metadata headers) {
        try {
            return Optional.ofNullable(headers.get(Wire.GREETING)).map(GreetingCodec::decode);
        } catch (EntryFormatException _) {
            return Optional.empty(); // of another version of the protocol, which our own calls report
        }
    }
}
