// SPDX-License-Identifier: Apache-2.0
package org.rqlite.disco.etcd;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.atomic.AtomicBoolean;

/// Goes on without a login where etcd asks for none, as etcd's own client does: jetcd would fail each call.
///
/// A login that is turned away for that reason ends well, with an empty token. etcd refuses that, jetcd tries once
/// more, and from then on calls carry no token, until etcd asks for one.
final class UnaskedLogin implements ClientInterceptor {
    private static final Logger LOG = System.getLogger(UnaskedLogin.class.getName());
    private static final String LOGIN = "Auth/Authenticate";
    private static final String UNASKED = "authentication is not enabled";
    private static final String ASKED = "user name is empty";

    private final AtomicBoolean unasked = new AtomicBoolean();

    @Override
    public <A, B> ClientCall<A, B> interceptCall(MethodDescriptor<A, B> method, CallOptions options, Channel next) {
        var call = next.newCall(method, unasked.get() ? options.withCallCredentials(null) : options);
        return new SimpleForwardingClientCall<>(call) {
            @Override
            public void start(Listener<B> listener, Metadata headers) {
                super.start(new Answer<>(listener, method), headers);
            }
        };
    }

    private final class Answer<B> extends SimpleForwardingClientCallListener<B> {
        private final MethodDescriptor<?, B> method;

        Answer(ClientCall.Listener<B> listener, MethodDescriptor<?, B> method) {
            super(listener);
            this.method = method;
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            var reason = String.valueOf(status.getDescription());
            if (method.getFullMethodName().endsWith(LOGIN) && reason.contains(UNASKED)) {
                if (unasked.compareAndSet(false, true)) {
                    LOG.log(Level.WARNING, "authentication is not enabled in etcd: username and password are not used");
                }
                onMessage(method.parseResponse(InputStream.nullInputStream()));
                super.onClose(Status.OK, trailers);
                return;
            }
            if (reason.contains(ASKED)) unasked.set(false);
            super.onClose(status, trailers);
        }
    }
}
