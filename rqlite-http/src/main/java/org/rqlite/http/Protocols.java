// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http;

import io.helidon.common.LazyValue;
import io.helidon.webserver.http1.Http1ConnectionSelector;
import io.helidon.webserver.http2.Http2Config;
import io.helidon.webserver.http2.Http2ConnectionSelector;
import io.helidon.webserver.spi.ServerConnectionSelector;
import java.util.Optional;
import org.rqlite.http.guard.Guard;
import org.rqlite.http.guard.MemoryBudget;
import org.rqlite.http.guard.ProtocolSelector;
import org.rqlite.security.Tls;

/// What a client may speak: HTTP/1.1, or HTTP/2 if ALPN has told it so or it knows beforehand.
final class Protocols {
    static final int HEADERS_SIZE_MAX = 16 * 1024;
    private static final int EXCHANGES_MAX = 300; // over one connection of HTTP/2; its client is told of a third
    private static final int WINDOW_SIZE = 65_535; // what one connection of HTTP/2 may send ahead of what is read

    private Protocols() {}

    static ProtocolSelector selector(HttpConfig config, Guard guard, MemoryBudget memory, Optional<Tls> tls) {
        return new ProtocolSelector(
                guard,
                memory,
                tls,
                Http1ConnectionSelector.builder()
                        .config(new Http1Settings(guard))
                        .build(),
                LazyValue.create(() -> http2(config)));
    }

    private static ServerConnectionSelector http2(HttpConfig config) {
        var http2 = Http2Config.builder()
                .validatePath(false) // as of HTTP/1.1
                .maxHeaderListSize(HEADERS_SIZE_MAX)
                .maxConcurrentStreams(EXCHANGES_MAX)
                .initialWindowSize(WINDOW_SIZE)
                .flowControlTimeout(config.timeouts().write())
                .build();
        return Http2ConnectionSelector.builder().http2Config(http2).build();
    }
}
