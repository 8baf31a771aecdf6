// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.peer;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelOption;
import org.apache.ratis.thirdparty.io.netty.channel.epoll.Epoll;
import org.apache.ratis.thirdparty.io.netty.channel.epoll.EpollChannelOption;

/// How a connection finds out that it is dead.
///
/// TCP doubles its wait after each loss, so a connection that outlives a long cut stays silent for about as long again.
/// The kernel's limits end it early. They are strict, since the other kernel answers for a node that is slow or paused.
/// gRPC's pings find what the kernel cannot see, such as a proxy that has lost its other side.
///
/// @param pingAfter silence after which the other node is pinged; every release permits one in five seconds
/// @param pingTimeout longest wait for its answer
record KeepAlive(Duration pingAfter, Duration pingTimeout) {
    private static final int CONNECT_MILLIS = 4000; // TCP tries at 0, 1 and 3 s, and then perhaps at 7 s
    private static final int UNACKNOWLEDGED_MILLIS = 7000; // TCP sends again at about 3 and 6 s, and then at 13 s
    private static final int PROBE_AFTER_SECONDS = 3;
    private static final int PROBE_EVERY_SECONDS = 1;

    void applyTo(NettyChannelBuilder builder) {
        builder.keepAliveTime(pingAfter.toMillis(), TimeUnit.MILLISECONDS)
                .keepAliveTimeout(pingTimeout.toMillis(), TimeUnit.MILLISECONDS)
                .keepAliveWithoutCalls(true)
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS);
        if (!Epoll.isAvailable()) return; // gRPC then uses Java's sockets, which have no limit on unacknowledged data
        builder.withOption(EpollChannelOption.TCP_USER_TIMEOUT, UNACKNOWLEDGED_MILLIS)
                .withOption(EpollChannelOption.TCP_KEEPIDLE, PROBE_AFTER_SECONDS)
                .withOption(EpollChannelOption.TCP_KEEPINTVL, PROBE_EVERY_SECONDS);
    }
}
