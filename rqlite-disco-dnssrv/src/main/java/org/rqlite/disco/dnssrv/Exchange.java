// SPDX-License-Identifier: Apache-2.0
package org.rqlite.disco.dnssrv;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.WireParseException;

/// One question to one server, over a socket that is closed with the answer.
///
/// dnsjava's own transport starts a thread, a selector and a shutdown hook that last as long as the JVM.
record Exchange(InetSocketAddress server, Message query) {
    /// Asks by UDP, and again by TCP if the answer was cut off.
    ///
    /// @throws InterruptedIOException if there is no answer in time, or the thread is interrupted
    Message run(Duration timeout) throws IOException {
        var task = new FutureTask<>(() -> {
            var answer = checked(udp());
            return answer.getHeader().getFlag(Flags.TC) ? checked(tcp()) : answer;
        });
        Thread.ofVirtual().name("disco-dns-srv").start(task);
        try {
            return task.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException known ? known : new IOException("not an answer", e);
        } catch (TimeoutException _) {
            throw new SocketTimeoutException("no answer");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        } finally {
            task.cancel(true); // the interrupt of a virtual thread closes the socket that it waits for
        }
    }

    private byte[] udp() throws IOException {
        try (var socket = new DatagramSocket()) {
            socket.connect(server); // so that nobody else's datagram is taken
            var question = query.toWire();
            socket.send(new DatagramPacket(question, question.length));
            var answer = new DatagramPacket(new byte[Message.MAXLENGTH], Message.MAXLENGTH);
            socket.receive(answer);
            return Arrays.copyOf(answer.getData(), answer.getLength());
        }
    }

    // each message follows its length in two bytes (RFC 1035, 4.2.2)
    private byte[] tcp() throws IOException {
        try (var socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(server);
            var question = query.toWire();
            var framed = ByteBuffer.allocate(Short.BYTES + question.length);
            socket.getOutputStream()
                    .write(framed.putShort((short) question.length)
                            .put(question)
                            .array());
            var in = new DataInputStream(socket.getInputStream());
            var answer = new byte[in.readUnsignedShort()];
            in.readFully(answer);
            return answer;
        }
    }

    private Message checked(byte[] bytes) throws IOException {
        var answer = new Message(bytes);
        if (answer.getHeader().getID() != query.getHeader().getID()) throw new WireParseException("invalid message id");
        if (!query.getQuestion().equals(answer.getQuestion()))
            throw new WireParseException("an answer to another question");
        return answer;
    }
}
