// SPDX-License-Identifier: Apache-2.0
import org.jspecify.annotations.NullMarked;

/// One node of a cluster: the log (Apache Ratis), the data folder, the other nodes, and the engine that the log
/// feeds. Knows neither HTTP nor JSON.
@NullMarked
module org.rqlite.store {
    requires transitive org.rqlite.api;
    requires transitive org.rqlite.security;
    requires org.rqlite.engine;
    requires org.rqlite.thirdparty.ratis;
    requires static org.jspecify;

    // for the server, which opens a store and hands it to the HTTP API
    exports org.rqlite.store;
    exports org.rqlite.store.wiring;
    // for commands that open no store, such as `doctor` and `recover`
    exports org.rqlite.store.inspect;
    exports org.rqlite.store.recovery;

    // for Ratis, which would not start without one
    provides org.apache.ratis.metrics.MetricRegistries with
            org.rqlite.store.raft.timing.RatisTimers;
    // for gRPC, to find nodes by their addresses
    provides org.apache.ratis.thirdparty.io.grpc.NameResolverProvider with
            org.rqlite.store.peer.AddressResolver;
    provides org.apache.ratis.thirdparty.io.grpc.LoadBalancerProvider with
            org.rqlite.store.peer.PickFirst;
}
