// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.apply;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.rqlite.engine.log.ConnectionState;
import org.rqlite.engine.log.Entry;
import org.rqlite.engine.log.ExtensionSet;
import org.rqlite.engine.log.LoggedRequest;
import org.rqlite.engine.log.Position;
import org.rqlite.engine.log.RequestResult;
import org.rqlite.engine.log.TermIndex;
import org.rqlite.engine.sqlite.Applying;
import org.rqlite.engine.sqlite.CaptureRules;
import org.rqlite.engine.sqlite.ChangeSink;

/// The database as the log drives it. One thread at a time, unless a method says otherwise.
public interface AppliedDatabase {
    /// Applies requests and commits them.
    ///
    /// @param requests in log order
    /// @return one result a request, in order; committed here
    List<RequestResult> apply(List<LoggedRequest> requests);

    /// The statement that [#apply] runs, or ran last before it threw. Any thread.
    default Optional<Applying> applying() {
        return Optional.empty();
    }

    /// Makes [#apply] throw [org.rqlite.engine.sqlite.ApplyStoppedException] soon. Any thread.
    default void stopApplying() {}

    /// Applies what follows by the rules of a feature level, and brings the database into the state that they ask for.
    ///
    /// @param level of the cluster (S5); never lower than before
    void raise(int level);

    /// Captures the changes of the requests that follow (C1).
    default void capture(CaptureRules rules, ChangeSink sink) {}

    /// The replicated settings of the writer's connection.
    ///
    /// @return as left by the last request applied
    ConnectionState connectionState();

    /// Makes the main file the state after the last request applied, durably.
    ///
    /// @param state after the last entry applied
    /// @return false if a reader stood in the way: the snapshot before still counts
    /// @throws IOException if the disk refuses
    boolean snapshot(Applied state) throws IOException;

    /// Puts a snapshot that was received and forced (S10) in the place of the database: closes it, swaps the
    /// file, opens it again. Reads that wait go on with the new one; reads under way fail.
    ///
    /// @return the state that it holds
    /// @throws IOException if the disk refuses, or there is no such snapshot; nothing may be applied after that
    Applied replace() throws IOException;

    /// Puts a file that came through the log in the place of the database, durably: closes it, swaps the file, opens
    /// it again with the settings of `state`. Reads that wait go on with the new one; reads under way fail. The
    /// verdict on the file follows from its bytes alone (I2).
    ///
    /// @param file all of it, on this disk; moved or left alone
    /// @param load what it should be
    /// @param state after its entry
    /// @return why it is no database, if so: then nothing was changed
    /// @throws IOException if the disk refuses; nothing may be applied after that
    Optional<String> load(Path file, Entry.Load load, Applied state) throws IOException;

    /// Applies what follows with other SQLite extensions. The verdict follows from the database alone (E3).
    ///
    /// @return false if it cannot have them, and keeps those that it had
    /// @throws IOException if the disk refuses
    default boolean extend(ExtensionSet set) throws IOException {
        return false;
    }

    /// Hashes a piece of the database as it is now, beside what is applied next, if there is somebody to ask for it.
    ///
    /// @param at the entry that wants it
    /// @param from where the piece begins
    default void check(TermIndex at, Position from) {}

    /// Whether a snapshot would take a pin or a draft away from a transaction (T4). Any thread.
    default boolean servesTransactions() {
        return false;
    }

    /// Has new pins wait for a snapshot; called again and again until it returns true, after a second at most. Any
    /// thread.
    default boolean drainPins() {
        return true;
    }

    /// The size of what a snapshot would have to move. Any thread.
    ///
    /// @return bytes
    long walBytes();

    /// Writes to the disk what the WAL has grown by, so that a snapshot finds little left to write. Any thread, also
    /// while requests are applied; without a WAL nothing happens.
    ///
    /// @throws IOException if the disk refuses; nothing may be applied after that
    void forceWal() throws IOException;
}
