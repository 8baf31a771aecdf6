// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.peer;

import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.grpc.ConnectivityState;
import org.apache.ratis.thirdparty.io.grpc.LoadBalancer;
import org.apache.ratis.thirdparty.io.grpc.LoadBalancer.CreateSubchannelArgs;
import org.apache.ratis.thirdparty.io.grpc.LoadBalancer.Helper;
import org.apache.ratis.thirdparty.io.grpc.LoadBalancer.Subchannel;
import org.apache.ratis.thirdparty.io.grpc.LoadBalancer.SubchannelStateListener;
import org.apache.ratis.thirdparty.io.grpc.LoadBalancerProvider;
import org.apache.ratis.thirdparty.io.grpc.LoadBalancerRegistry;
import org.apache.ratis.thirdparty.io.grpc.SynchronizationContext.ScheduledHandle;
import org.apache.ratis.thirdparty.io.grpc.util.ForwardingLoadBalancerHelper;
import org.apache.ratis.thirdparty.io.grpc.util.ForwardingSubchannel;
import org.jspecify.annotations.Nullable;

/// gRPC's policy `pick_first`, made to follow a name that moves. Found by gRPC as a service.
///
/// While an address does not answer, its name is looked up again and again: the node may be elsewhere by now.
///
/// When a name has no address, gRPC gives its connection up, but lets it go on for five seconds. If that connection
/// then succeeds or fails, gRPC's own policy takes this for the state of the next one, and all later calls hang or
/// fail. So connections that were given up are ignored.
public final class PickFirst extends LoadBalancerProvider {
    /// The name by which a channel chooses this policy.
    public static final String POLICY = "rqlite_pick_first";

    private static final long LOOK_UP_MILLIS = 500;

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
                return new Watched(helper.createSubchannel(args), helper);
            }
        });
    }

    /// All in the channel's synchronization context.
    private static final class Watched extends ForwardingSubchannel {
        private final Subchannel subchannel;
        private final Helper helper;
        private boolean isShutDown;
        private @Nullable ScheduledHandle lookups; // while it connects

        Watched(Subchannel subchannel, Helper helper) {
            this.subchannel = subchannel;
            this.helper = helper;
        }

        @Override
        protected Subchannel delegate() {
            return subchannel;
        }

        @Override
        public void start(SubchannelStateListener listener) {
            subchannel.start(state -> {
                if (isShutDown) return;
                endLookups();
                if (state.getState() == ConnectivityState.CONNECTING) beginLookups();
                listener.onSubchannelState(state);
            });
        }

        private void beginLookups() {
            lookups = helper.getSynchronizationContext()
                    .scheduleWithFixedDelay(
                            helper::refreshNameResolution,
                            LOOK_UP_MILLIS,
                            LOOK_UP_MILLIS,
                            TimeUnit.MILLISECONDS,
                            helper.getScheduledExecutorService());
        }

        private void endLookups() {
            if (lookups != null) lookups.cancel();
            lookups = null;
        }

        @Override
        public void shutdown() {
            isShutDown = true;
            endLookups();
            subchannel.shutdown();
        }
    }
}
