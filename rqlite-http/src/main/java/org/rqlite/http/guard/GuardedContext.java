// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.guard;

import io.helidon.common.buffers.DataReader;
import io.helidon.common.buffers.DataWriter;
import io.helidon.common.socket.HelidonSocket;
import io.helidon.common.socket.PeerInfo;
import io.helidon.webserver.ConnectionContext;
import io.helidon.webserver.ListenerContext;
import io.helidon.webserver.ProxyProtocolData;
import io.helidon.webserver.Router;
import java.util.Optional;
import java.util.concurrent.ExecutorService;

/// Helidon's view of a connection, but that the guard knows of what is read from it and of what runs for it.
///
/// @param helidon the rest of the view
/// @param heads of the requests, if it speaks HTTP/1
/// @param dataReader what Helidon reads
/// @param dataWriter where it writes
/// @param executor runs the exchanges of HTTP/2
record GuardedContext(
        ConnectionContext helidon,
        Optional<RequestHeads> heads,
        DataReader dataReader,
        DataWriter dataWriter,
        ExecutorService executor)
        implements ConnectionContext {
    static GuardedContext ofHttp1(ConnectionContext helidon, ClientConnection connection, DataWriter writer) {
        var heads = new RequestHeads(helidon.dataReader(), connection::awaitWatch);
        return new GuardedContext(helidon, Optional.of(heads), DataReader.create(heads), writer, helidon.executor());
    }

    static GuardedContext ofHttp2(ConnectionContext helidon, FrameReader frames, ExecutorService executor) {
        return new GuardedContext(
                helidon, Optional.empty(), DataReader.create(frames), new FrameWriter(helidon.dataWriter()), executor);
    }

    @Override
    public ListenerContext listenerContext() {
        return helidon.listenerContext();
    }

    @Override
    public Router router() {
        return helidon.router();
    }

    @Override
    public Optional<ProxyProtocolData> proxyProtocolData() {
        return helidon.proxyProtocolData();
    }

    @Override
    public HelidonSocket serverSocket() {
        return helidon.serverSocket();
    }

    @Override
    public PeerInfo remotePeer() {
        return helidon.remotePeer();
    }

    @Override
    public PeerInfo localPeer() {
        return helidon.localPeer();
    }

    @Override
    public boolean isSecure() {
        return helidon.isSecure();
    }

    @Override
    public String socketId() {
        return helidon.socketId();
    }

    @Override
    public String childSocketId() {
        return helidon.childSocketId();
    }
}
