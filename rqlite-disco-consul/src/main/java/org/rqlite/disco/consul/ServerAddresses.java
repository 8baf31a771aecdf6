// SPDX-License-Identifier: Apache-2.0
package org.rqlite.disco.consul;

import io.vertx.core.net.SocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import org.rqlite.api.disco.HostPort;
import org.rqlite.disco.config.TimeLeft;

/// Where Consul can be connected to. A name is looked up anew for each call, so that a Consul that moves is followed;
/// by the system's resolver, so that hosts files and the like count, and not by that of Vert.x. For any thread.
final class ServerAddresses {
    private final Place place;
    private final AtomicInteger failures = new AtomicInteger();
    private final ReentrantLock lock = new ReentrantLock();
    private CompletableFuture<List<SocketAddress>> lookup =
            CompletableFuture.completedFuture(List.of()); // guarded by lock

    ServerAddresses(Place place) {
        this.place = place;
    }

    /// All of them, in the order in which to try.
    List<SocketAddress> now(TimeLeft left) throws CallFailedException {
        if (place.socket().isPresent())
            return List.of(SocketAddress.domainSocketAddress(place.socket().get()));
        try {
            var addresses = lookUp().get(left.left().toNanos(), TimeUnit.NANOSECONDS);
            Collections.rotate(addresses, -(failures.get() % addresses.size()));
            return addresses;
        } catch (ExecutionException e) {
            throw failure("no such host", e);
        } catch (TimeoutException e) {
            throw failure("the resolver does not answer", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure("interrupted", e);
        }
    }

    /// The first one could not be connected to: the next call begins with another.
    void failed() {
        failures.updateAndGet(count -> (count + 1) & Integer.MAX_VALUE);
    }

    /// One at a time, since the resolver knows no deadline: whoever comes meanwhile waits for the same.
    private CompletableFuture<List<SocketAddress>> lookUp() {
        lock.lock();
        try {
            if (lookup.isDone()) {
                var next = new CompletableFuture<List<SocketAddress>>();
                // a platform thread: the resolver blocks in native code
                Thread.ofPlatform().daemon().name("disco-consul-lookup").start(() -> resolve(next));
                lookup = next;
            }
            return lookup.thenApply(ArrayList::new);
        } finally {
            lock.unlock();
        }
    }

    private void resolve(CompletableFuture<List<SocketAddress>> answer) {
        try {
            answer.complete(place.server().sockets().stream()
                    .map(socket -> HostPort.of(socket.getAddress(), socket.getPort()))
                    .map(at -> SocketAddress.inetSocketAddress(at.port(), Place.urlHost(at)))
                    .toList());
        } catch (UnknownHostException | RuntimeException e) {
            answer.completeExceptionally(e);
        }
    }

    private CallFailedException failure(String reason, Exception cause) {
        return new CallFailedException(
                new ConsulFault.NotSent("lookup " + place.server().host() + ": " + reason), cause);
    }
}
