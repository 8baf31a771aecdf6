// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.peer;

import java.util.Objects;
import org.apache.ratis.thirdparty.io.grpc.LoadBalancer;
import org.apache.ratis.thirdparty.io.grpc.LoadBalancer.CreateSubchannelArgs;
import org.apache.ratis.thirdparty.io.grpc.LoadBalancer.Helper;
import org.apache.ratis.thirdparty.io.grpc.LoadBalancer.Subchannel;
import org.apache.ratis.thirdparty.io.grpc.LoadBalancer.SubchannelStateListener;
import org.apache.ratis.thirdparty.io.grpc.LoadBalancerProvider;
import org.apache.ratis.thirdparty.io.grpc.LoadBalancerRegistry;
import org.apache.ratis.thirdparty.io.grpc.util.ForwardingLoadBalancerHelper;
import org.apache.ratis.thirdparty.io.grpc.util.ForwardingSubchannel;

/// gRPC's policy `pick_first`, made to ignore the connections that it has given up. Found by gRPC as a service.
///
/// When a name has no address, gRPC gives its connection up, but lets it go on for five seconds. If that connection
/// then succeeds or fails, gRPC's own policy takes this for the state of the next one, and all later calls hang or
/// fail.
public final class PickFirst extends LoadBalancerProvider {
    /// The name by which a channel chooses this policy.
    public static final String POLICY = "rqlite_pick_first";

    /// For [java.util.ServiceLoader].
    public PickFirst() {}

    @Override
    public boolean isAvailable() {
        return true;
    }

    @Override
    public int getPriority() {
        return 5;
    }

    @Override
    public String getPolicyName() {
        return POLICY;
    }

    @Override
    public LoadBalancer newLoadBalancer(Helper helper) {
        var original = LoadBalancerRegistry.getDefaultRegistry().getProvider("pick_first");
        return Objects.requireNonNull(original).newLoadBalancer(new ForwardingLoadBalancerHelper() {
            @Override
            protected Helper delegate() {
                return helper;
            }

            @Override
            public Subchannel createSubchannel(CreateSubchannelArgs args) {
                return new SilentAfterShutdown(helper.createSubchannel(args));
            }
        });
    }

    private static final class SilentAfterShutdown extends ForwardingSubchannel {
        private final Subchannel subchannel;
        private boolean isShutDown; // guarded by the channel's synchronization context

        SilentAfterShutdown(Subchannel subchannel) {
            this.subchannel = subchannel;
        }

        @Override
        protected Subchannel delegate() {
            return subchannel;
        }

        @Override
        public void start(SubchannelStateListener listener) {
            subchannel.start(state -> {
                if (!isShutDown) listener.onSubchannelState(state);
            });
        }

        @Override
        public void shutdown() {
            isShutDown = true;
            subchannel.shutdown();
        }
    }
}
