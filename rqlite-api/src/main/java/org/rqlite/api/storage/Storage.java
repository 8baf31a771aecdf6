// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api.storage;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/// One folder of objects, in which backups are kept. Names have no slash.
///
/// Any thread may call. A call blocks, and ends soon after its thread is interrupted; memory does not depend on the
/// size of an object. Messages of exceptions go to the log and to `/status`: they name the cure, and no secret.
public interface Storage extends AutoCloseable {
    /// Follows the name of a backup in that of its checksum, a text as `sha256sum` writes it.
    String SUM_SUFFIX = ".sha256";

    /// A backup that is to be stored.
    ///
    /// @param file not empty; not changed meanwhile
    /// @param sha256 of the file, in lower-case hex
    /// @param index of an entry of the log up to which it holds all, counted from 1
    record Copy(Path file, String sha256, long index) {}

    /// What is known of an object.
    ///
    /// @param time when it was stored
    /// @param sha256 that [#put] was given with exactly these bytes; empty if that is not known
    record Stored(Instant time, Optional<String> sha256) {}

    /// An object that is being read.
    ///
    /// @param bytes closed by the caller, perhaps before their end
    /// @param sha256 as in [Stored]
    record Content(InputStream bytes, Optional<String> sha256) {}

    /// Keeps a backup from filling the disk on which the node has its data.
    @FunctionalInterface
    interface Room {
        /// Lets the writing go on, or ends it.
        ///
        /// @param directory exists, and is being written to
        /// @param bytes that are yet to be written
        /// @throws IOException if they may not be written
        void require(Path directory, long bytes) throws IOException;
    }

    /// The name that the settings give to the backup.
    ///
    /// @return the last element of its path
    String name();

    /// Where an object is, for people.
    ///
    /// @param name of the object
    /// @return such as `s3://bucket/folder/name`
    String location(String name);

    /// Stores a backup durably, all or nothing: whenever the process dies, the name stands for the old bytes or the
    /// new.
    ///
    /// @param name of the object, which may exist
    /// @param copy what to store
    /// @throws IOException if it may not be stored
    void put(String name, Copy copy) throws IOException;

    /// The same for a node that protects its own disk. A storage that writes to a local directory overrides this.
    ///
    /// @param name of the object, which may exist
    /// @param copy what to store
    /// @param room asked before each piece that is written to a local directory
    /// @throws IOException if it may not be stored, or `room` threw it
    default void put(String name, Copy copy, Room room) throws IOException {
        put(name, copy);
    }

    /// The same for a short text.
    ///
    /// @param name of the object, which may exist
    /// @param text stored in UTF-8
    /// @throws IOException if it may not be stored
    void putText(String name, String text) throws IOException;

    /// Looks at an object without reading it.
    ///
    /// @param name of the object
    /// @return empty if there is none
    /// @throws IOException if the storage does not tell
    Optional<Stored> find(String name) throws IOException;

    /// When a name last came to stand for other bytes. A storage whose objects keep their time when they are moved or
    /// copied overrides this.
    ///
    /// @param name of the object
    /// @return empty if there is none
    /// @throws IOException if the storage does not tell
    default Optional<Instant> lastChange(String name) throws IOException {
        return find(name).map(Stored::time);
    }

    /// Begins to read an object. A storage behind a network should return a [ResumingStream].
    ///
    /// @param name of the object
    /// @return empty if there is none
    /// @throws IOException if the storage does not tell
    Optional<Content> get(String name) throws IOException;

    /// Goes through the objects of the folder, not those of folders within it.
    ///
    /// @param names takes each, in any order
    /// @throws IOException if some may be missing
    void list(Consumer<String> names) throws IOException;

    /// Deletes an object, if there is one.
    ///
    /// @param name of the object
    /// @throws IOException if it may still be there
    void delete(String name) throws IOException;

    /// Gives up connections and threads.
    @Override
    void close();
}
