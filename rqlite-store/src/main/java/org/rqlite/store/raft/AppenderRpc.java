// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.raft;

import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/// Ratis's gRPC transport with our appenders. Ratis makes it itself, by its class name in the settings.
final class AppenderRpc implements RpcType {
    private static final String TYPE = "raft.rpc.type";
    private static final String PARTS = "rqlite.parts";
    private static final String NO_PORT = "rqlite.no-port";

    /// For Ratis alone.
    AppenderRpc() {}

    /// Names it in the settings, and lets Ratis, and nobody else, make it.
    static void install(RaftProperties properties, Parameters parameters, GroupServer.Parts parts) {
        parts.resolver().dialWith(parts.tls());
        parameters.put(PARTS, parts, GroupServer.Parts.class);
        parameters.put(NO_PORT, GrpcConfigKeys.Server.port(properties) == 0, Boolean.class);
        AppenderRpc.class.getModule().addOpens(AppenderRpc.class.getPackageName(), RaftServer.class.getModule());
        properties.set(TYPE, AppenderRpc.class.getName());
    }

    @Override
    public String name() {
        return AppenderRpc.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        if (parameters.get(NO_PORT, Boolean.class)) return new NoPort();
        RatisGlobals.contain();
        var parts = parameters.get(PARTS, GroupServer.Parts.class);
        return new GrpcFactory(parameters) {
            @Override
            public LogAppender newLogAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
                return parts.appenders().of(server, state, follower);
            }
        };
    }
}
