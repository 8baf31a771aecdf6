// SPDX-License-Identifier: Apache-2.0
package org.rqlite.backup;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.rqlite.store.inspect.TableTransfer;

/// Restores some tables of a backup into a running cluster, all of them or none. For one use.
public final class TableRestore {
    private static final int SENDING_SECONDS_MAX = 5;

    private final Target target;
    private final TableTransfer transfer;
    private final PrintStream output;
    private final AtomicBoolean staged = new AtomicBoolean(); // staging tables may exist
    private final ReentrantLock sending = new ReentrantLock(true); // held for each text, and for good after Ctrl-C

    /// The cluster.
    public interface Target {
        /// Runs a SQL text as `/db/load` does.
        ///
        /// @throws BackupException if the cluster has refused it, or a statement has failed
        /// @throws IOException if it is unknown whether the text was run
        void load(String sql) throws IOException;
    }

    /// @param tables their names
    /// @param replace whether existing tables of these names are dropped
    /// @param output takes a line for each table
    public TableRestore(Target target, List<String> tables, boolean replace, PrintStream output) {
        this.target = target;
        this.transfer = new TableTransfer(
                tables,
                replace,
                "rqlite_restore_" + UUID.randomUUID().toString().substring(0, 8) + "_");
        this.output = output;
    }

    /// Blocks until the cluster has committed the tables.
    ///
    /// @param proof fetches and checks the backup
    /// @throws BackupException says whether the tables may have been restored all the same
    public void run(BackupProof proof, BackupPlace place) {
        prepare("SELECT 1"); // a wrong address or password shows before the download
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(this::interrupt));
        try {
            proof.use(place, (file, _) -> transfer(file, proof.extensions()));
        } finally {
            cleanUp();
        }
    }

    private void transfer(Path file, List<Path> extensions) {
        var rows = transfer.run(file, extensions, this::stage, this::finish);
        staged.set(false);
        rows.forEach((name, count) -> output.println("restored     " + name.replaceAll("\\p{Cc}", "?")
                + (count.isPresent() ? ", " + count.getAsLong() + (count.getAsLong() == 1 ? " row" : " rows") : "")));
    }

    private void stage(String sql) {
        if (!staged.getAndSet(true)) output.println("staging      in tables named " + transfer.staging() + "N");
        prepare(sql);
    }

    private void prepare(String sql) {
        try {
            load(sql);
        } catch (IOException e) {
            throw new BackupException(StorageCall.reason(e) + "; no table was changed");
        }
    }

    private void finish(String sql) {
        try {
            load(sql);
        } catch (IOException e) {
            throw new BackupException(
                    StorageCall.reason(e) + "; the outcome is unknown, either all tables were restored or none was:"
                            + " look at one of them before you run the command again");
        }
    }

    private void load(String sql) throws IOException {
        sending.lock();
        try {
            target.load(sql);
        } catch (BackupException e) {
            var why = String.valueOf(e.getMessage());
            var cure = "";
            if (why.matches("(?s)table .* already exists") && !transfer.replace())
                cure = ": give -replace to drop it with all its rows";
            else if (why.matches("(?s)(index|trigger|view) .* already exists|there is already an? .*"))
                cure = ": the restored table needs that name, so drop what has it now";
            throw new BackupException(why + cure + "; no table was changed");
        } finally {
            sending.unlock();
        }
    }

    // at Ctrl-C; a text that is under way may still make the staging tables, so it is waited for
    private void interrupt() {
        try {
            var _ = sending.tryLock(SENDING_SECONDS_MAX, TimeUnit.SECONDS);
            cleanUp();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void cleanUp() {
        if (!staged.get()) return;
        try {
            target.load(transfer.cleanUp());
            staged.set(false);
        } catch (IOException | BackupException _) {
            if (staged.getAndSet(false))
                output.print("staging tables may be left; remove them with:\n" + transfer.cleanUp());
        }
    }
}
