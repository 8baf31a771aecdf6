// SPDX-License-Identifier: Apache-2.0
package org.rqlite.disco.consul;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.rqlite.api.disco.RegistryHistory;
import org.rqlite.disco.config.TimeLeft;

/// The session of this client: made when first needed, renewed until the client is closed, never destroyed (K5).
///
/// Consul ends it at most two TTL after the last renewal, and deletes what it holds. For any thread.
final class ConsulSession implements AutoCloseable {
    private static final Logger LOG = System.getLogger(ConsulSession.class.getName());
    private static final Duration RENEWAL = Duration.ofSeconds(3);
    private static final Duration RENEWAL_AFTER_FAULT = Duration.ofSeconds(1);
    private static final String NONE = "";

    private final SessionMaker maker;
    private final ConsulHttp http;
    private final RegistryHistory history;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread worker =
            Thread.ofVirtual().name("disco-consul-session").unstarted(this::renewUntilClosed);
    private final ReentrantLock lock = new ReentrantLock();
    private String id = NONE; // guarded by lock
    private boolean refused; // guarded by lock
    private boolean troubled; // only worker

    private ConsulSession(SessionMaker maker, ConsulHttp http, RegistryHistory history) {
        this.maker = maker;
        this.http = http;
        this.history = history;
    }

    static ConsulSession start(SessionMaker maker, ConsulHttp http, RegistryHistory history) {
        var session = new ConsulSession(maker, http, history);
        session.worker.start();
        return session;
    }

    /// The session, made now if there is none. Blocks for at most the time left.
    ///
    /// @return empty if Consul lets this client have none
    Optional<String> current(TimeLeft left) throws CallFailedException {
        lock.lock();
        try {
            if (!id.equals(NONE)) return Optional.of(id);
            switch (maker.make(left)) {
                case SessionMaker.Made made -> began(made);
                case SessionMaker.Refused(var reason) -> goWithout(reason);
            }
            return Optional.of(id).filter(made -> !made.equals(NONE));
        } finally {
            lock.unlock();
        }
    }

    private void began(SessionMaker.Made made) {
        id = made.id();
        refused = false;
        history.leaseBegan(made.ttl());
        LOG.log(Level.INFO, "session made, id={0} ttl={1}s", id, made.ttl().toSeconds());
        if (made.ttl().equals(SessionMaker.TTL)) return;
        LOG.log(
                Level.WARNING,
                "Consul does not allow sessions shorter than {0}s (session_ttl_min): the keys of a"
                        + " failed node remain for up"
                        + " to {1}s",
                made.ttl().toSeconds(),
                2 * made.ttl().toSeconds());
    }

    private void goWithout(String reason) {
        if (refused) return; // said already
        refused = true;
        LOG.log(
                Level.WARNING,
                "Consul does not allow this node to create a session ({0}): its keys are written by"
                        + " check-and-set alone and remain if it fails, so new nodes contact a failed leader"
                        + " until the next leader writes the key; give the token session:write for the node of"
                        + " the Consul agent",
                reason);
    }

    /// Forgets a session of which Consul knows nothing.
    void drop(String gone) {
        lock.lock();
        try {
            if (!id.equals(gone)) return;
            id = NONE;
            history.leaseEnded();
            LOG.log(Level.WARNING, "session lost, id={0}", gone);
        } finally {
            lock.unlock();
        }
    }

    private void renewUntilClosed() {
        try {
            var pause = RENEWAL;
            while (!closed.await(pause.toMillis(), TimeUnit.MILLISECONDS)) {
                pause = renewed() ? RENEWAL : RENEWAL_AFTER_FAULT;
            }
        } catch (InterruptedException _) {
            // the end of this thread
        }
    }

    private boolean renewed() {
        var held = held();
        if (held.equals(NONE)) return true;
        try {
            var path = "/v1/session/renew/" + held;
            var answer = http.ask(HttpMethod.PUT, path, Map.of(), Buffer.buffer(), TimeLeft.of(ConsulHttp.CALL));
            if (answer.status() == 404) drop(held);
            else if (answer.status() != 200) throw answer.unexpected();
            history.answered();
            if (troubled) LOG.log(Level.INFO, "Consul answers again");
            troubled = false;
            return true;
        } catch (CallFailedException e) {
            history.failed("renew the session: " + e.fault().text());
            // once per trouble, not each second
            if (!troubled)
                LOG.log(
                        Level.WARNING,
                        "session not renewed, trying on: {0}",
                        e.fault().text());
            troubled = true;
            return false;
        }
    }

    private String held() {
        lock.lock();
        try {
            return id;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
