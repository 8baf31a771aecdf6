// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.raft;

import java.lang.invoke.MethodHandles;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.util.ExitUtils;

/// Takes back what Ratis does to the whole JVM when its gRPC transport is first used (A21).
final class RatisGlobals {
    // Ratis sets it to Netty's default
    private static final String PROPERTY = "org.apache.ratis.thirdparty.io.netty.allocator.useCacheForAllThreads";

    static {
        var handler = Thread.getDefaultUncaughtExceptionHandler();
        ExitUtils.disableSystemExit(); // Ratis would end the process if the port is taken
        Thread.setDefaultUncaughtExceptionHandler(handler); // that call has put Ratis's own in its place
        var given = System.getProperty(PROPERTY) != null;
        try {
            MethodHandles.lookup().ensureInitialized(GrpcFactory.class);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("Ratis's transport cannot be loaded", e);
        }
        if (!given) System.clearProperty(PROPERTY);
    }

    private RatisGlobals() {}

    /// To be called before that first use. The JVM initializes this class once.
    static void contain() {}
}
