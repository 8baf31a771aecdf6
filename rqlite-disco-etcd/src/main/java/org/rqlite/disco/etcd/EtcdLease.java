// SPDX-License-Identifier: Apache-2.0
package org.rqlite.disco.etcd;

import io.etcd.jetcd.Lease;
import io.etcd.jetcd.options.LeaseOption;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.rqlite.api.disco.RegistryHistory;
import org.rqlite.disco.config.TimeLeft;

/// The lease of this client: granted when first needed, renewed until the client is closed, never revoked.
///
/// etcd ends it one TTL after the last renewal; a new etcd leader starts the TTL anew. For any thread.
final class EtcdLease implements AutoCloseable {
    static final Duration TTL = Duration.ofSeconds(10);

    private static final Logger LOG = System.getLogger(EtcdLease.class.getName());
    private static final Duration RENEWAL = Duration.ofSeconds(3);
    // so that several endpoints are tried before the TTL is over
    private static final Duration RENEWAL_AFTER_FAULT = Duration.ofSeconds(1);
    private static final long NONE = 0; // etcd grants no such id

    private final Lease leases;
    private final RegistryHistory history;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread worker = Thread.ofVirtual().name("disco-etcd-lease").unstarted(this::renewUntilClosed);
    private final ReentrantLock lock = new ReentrantLock();
    private long id = NONE; // guarded by lock
    private boolean troubled; // only worker

    private EtcdLease(Lease leases, RegistryHistory history) {
        this.leases = leases;
        this.history = history;
    }

    static EtcdLease start(Lease leases, RegistryHistory history) {
        var lease = new EtcdLease(leases, history);
        lease.worker.start();
        return lease;
    }

    /// The lease, granted now if there is none. Blocks for at most the time left.
    long current(TimeLeft left) throws CallFailedException {
        lock.lock();
        try {
            if (id != NONE) return id;
            var granted = Answers.get(leases.grant(TTL.toSeconds()), left);
            id = granted.getID();
            began(Duration.ofSeconds(granted.getTTL()));
            return id;
        } finally {
            lock.unlock();
        }
    }

    /// @param ttl never less than was asked for
    private void began(Duration ttl) {
        history.leaseBegan(ttl);
        LOG.log(Level.INFO, "lease granted, id={0} ttl={1}s", Long.toHexString(id), ttl.toSeconds());
        if (ttl.compareTo(TTL) <= 0) return;
        LOG.log(
                Level.WARNING,
                "etcd grants no lease shorter than {0}s because its election timeout is long: the keys"
                        + " of a failed node remain for up to {1}s",
                ttl.toSeconds(),
                2 * ttl.toSeconds());
    }

    /// Forgets a lease of which etcd knows nothing.
    void drop(long gone) {
        lock.lock();
        try {
            if (id != gone) return;
            id = NONE;
            history.leaseEnded();
            LOG.log(Level.WARNING, "lease lost, id={0}", Long.toHexString(gone));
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
        if (held == NONE) return true;
        try {
            Answers.get(leases.keepAliveOnce(held), TimeLeft.of(CallDeadlines.CALL));
            history.answered();
            if (troubled) LOG.log(Level.INFO, "lease renewed again");
            troubled = false;
            return true;
        } catch (CallFailedException e) {
            failed(held, e.fault());
            return false;
        }
    }

    private void failed(long held, EtcdFault fault) {
        switch (fault) {
            case EtcdFault.LeaseGone _ -> {
                drop(held);
                return;
            }
            case EtcdFault.Refused _ -> renewLogin(held);
            case EtcdFault.NotSent _, EtcdFault.Unanswered _ -> {}
        }
        history.failed("renew the lease: " + fault.text());
        // once per trouble, not each second
        if (!troubled) LOG.log(Level.WARNING, "lease not renewed, trying on: {0}", fault.text());
        troubled = true;
    }

    /// jetcd asks for a new token when an old one is refused, but not where it renews a lease: an etcd that came back
    /// knows none of the old ones.
    private void renewLogin(long held) {
        try {
            Answers.get(leases.timeToLive(held, LeaseOption.DEFAULT), TimeLeft.of(CallDeadlines.CALL));
        } catch (CallFailedException e) {
            LOG.log(Level.DEBUG, "lease not asked for: {0}", e.fault().text());
        }
    }

    private long held() {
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
