// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.peer;

import java.util.Optional;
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

/// Sends this node's [Greeting] with Ratis's calls, and refuses those of a member's copy (S23). Ratis's own messages
/// name
/// their sender by id alone. Earlier releases send no greeting there, and ignore it.
///
/// @param self this node as it stands now; must not block
/// @param isAccepted whether a caller is where this node takes it to be; must not block
public record RaftGreetings(Supplier<Greeting> self, Predicate<Greeting> isAccepted)
        implements ClientInterceptor, ServerInterceptor {
    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void start(ClientCall.Listener<A> listener, Metadata headers) {
                headers.put(Wire.GREETING, GreetingCodec.encode(self.get()));
                super.start(listener, headers);
            }
        };
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        var isOurs = PeerService.NAME.equals(call.getMethodDescriptor().getServiceName());
        var refused = isOurs ? Optional.<Greeting>empty() : caller(headers).filter(isAccepted.negate());
        if (refused.isEmpty()) return next.startCall(call, headers);
        var why = "node %s does not know node %s at %s yet"
                .formatted(
                        self.get().member().id(),
                        refused.get().member().id(),
                        refused.get().member().raftAddress());
        call.close(Status.UNAVAILABLE.withDescription(why), new Metadata());
        return new ServerCall.Listener<>() {};
    }

    private static Optional<Greeting> caller(Metadata headers) {
        try {
            return Optional.ofNullable(headers.get(Wire.GREETING)).map(GreetingCodec::decode);
        } catch (EntryFormatException _) {
            return Optional.empty(); // of another version of the protocol, which our own calls report
        }
    }
}
