// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.rqlite.it.history.Fate;
import org.rqlite.testkit.Eventually;

/// Clients at work on a cluster, in epochs that are checked one after the other.
final class Workload implements AutoCloseable {
    private static final Duration ANSWERED_MAX = Duration.ofSeconds(60);

    private final TestCluster cluster;
    private final String replay;
    private final SplittableRandom random;
    private final AtomicLong unique = new AtomicLong();
    private final List<Thread> threads = new ArrayList<>();
    private final AtomicIntegerArray within; // the epoch of which each client is doing something
    private final ConcurrentLinkedQueue<Throwable> broken = new ConcurrentLinkedQueue<>();
    private final Map<String, Long> transactions = new ConcurrentSkipListMap<>();
    private final boolean usesDriver;
    private volatile Epoch epoch = new Epoch(0);
    private volatile boolean ended;
    private long done;
    private long unknown;

    private Workload(TestCluster cluster, int clients, int drivers, long seed, String replay) {
        this.cluster = cluster;
        this.replay = replay;
        this.random = new SplittableRandom(seed);
        this.within = new AtomicIntegerArray(clients + drivers);
        this.usesDriver = drivers > 0;
    }

    /// Makes the tables and lets the clients begin.
    ///
    /// @param replay told in failures
    static Workload start(TestCluster cluster, int clients, long seed, String replay) {
        return start(cluster, clients, 0, seed, replay);
    }

    /// The same with further clients that run transactions through the JDBC driver, which earlier builds cannot serve.
    static Workload start(TestCluster cluster, int clients, int drivers, long seed, String replay) {
        var workload = new Workload(cluster, clients, drivers, seed, replay);
        workload.insist(Epoch.SCHEMA);
        workload.insist(workload.epoch.rows());
        for (var client = 0; client < clients; client++) {
            var number = client;
            var does = new WorkloadClient(client, cluster.nodes(), workload.random.split(), workload.unique);
            workload.threads.add(Thread.ofVirtual().start(() -> workload.run(number, does::step)));
        }
        for (var client = clients; client < clients + drivers; client++) {
            var number = client;
            var does = workload.driver(number);
            workload.threads.add(Thread.ofVirtual().start(() -> {
                try (does) {
                    workload.run(number, does::step);
                }
            }));
        }
        return workload;
    }

    private TransactionClient driver(int number) {
        return new TransactionClient(number, cluster, random.split(), unique, transactions);
    }

    private void run(int client, Consumer<Epoch> step) {
        try {
            while (!ended) {
                var now = epoch;
                within.set(client, now.number());
                if (now == epoch) step.accept(now); // else it may have been left while nobody was seen within
            }
        } catch (RuntimeException | Error e) {
            broken.add(e);
        } finally {
            within.set(client, Integer.MAX_VALUE);
        }
    }

    /// Writes what may be written twice, until it is done.
    private void insist(List<String> statements) {
        var json = new ArrayList<String>();
        statements.forEach(sql -> json.add(SqlClient.statement(sql)));
        var last = new ArrayList<Answer>();
        Eventually.await(ANSWERED_MAX, () -> replay + ": " + statements + " " + last + cluster.told(), () -> {
            for (var node : cluster.nodes()) {
                last.add(node.client().write("[" + String.join(",", json) + "]", true));
                if (last.getLast().isGood()) return true;
                if (last.size() > 3) last.removeFirst();
            }
            return false;
        });
    }

    /// Ends the epoch, which everybody must have left within a time, and checks it; the clients go on in the next one.
    /// The cluster must be whole.
    void checkEpoch(String fault) {
        var over = epoch;
        var next = new Epoch(over.number() + 1);
        insist(next.rows());
        epoch = next;
        finish(over, fault);
    }

    private void finish(Epoch over, String fault) {
        Eventually.await(ANSWERED_MAX, () -> replay + ": clients still wait: " + within, () -> {
            for (var client = 0; client < within.length(); client++) {
                if (within.get(client) <= over.number()) return false;
            }
            return true;
        });
        if (!broken.isEmpty()) throw new AssertionError(replay + ": a client ended", broken.peek());
        var reader = new WorkloadClient(threads.size(), cluster.nodes(), random.split(), unique);
        cluster.nodes().forEach(node -> reader.readAll(over, node));
        if (usesDriver) {
            try (var last = driver(threads.size())) {
                Eventually.await(ANSWERED_MAX, () -> replay + ": " + transactions, () -> last.readLists(over));
            }
        }
        over.check(replay + " " + fault);
        done += over.count(Fate.OK);
        unknown += over.count(Fate.UNKNOWN);
    }

    /// Ends the clients and checks the last epoch.
    void end() {
        close();
        finish(epoch, "the end");
    }

    /// Operations that were answered, in the epochs checked.
    long done() {
        return done;
    }

    /// How many transactions of each kind have committed, and how many have failed with each SQLState.
    Map<String, Long> transactions() {
        return transactions;
    }

    /// Operations of unknown fate, in the epochs checked.
    long unknown() {
        return unknown;
    }

    @Override
    public void close() {
        ended = true;
        for (var thread : threads) {
            try {
                var _ = thread.join(ANSWERED_MAX);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
