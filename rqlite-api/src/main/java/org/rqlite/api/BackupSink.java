// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api;

/// Takes the bytes of a backup, piece by piece. One call at a time, possibly from a thread other than the caller's.
@FunctionalInterface
public interface BackupSink {
    /// Takes the next bytes; may block to hold the producer back.
    ///
    /// @param bytes the producer's own, to be read during this call only
    /// @param offset of the first of them
    /// @param length how many; 64 KB at most
    /// @throws SinkClosedException to end the backup
    void piece(byte[] bytes, int offset, int length);

    /// Tells, before the first piece, the position from which a feed continues this copy. It is not called if the
    /// cluster has no feed, for a vacuumed file, or for a copy with entries that may not be committed.
    ///
    /// @param position of the state that is copied
    default void position(FeedPosition position) {}

    /// A sink that stands before this one.
    ///
    /// @param pieces takes the bytes, and passes them on as it sees fit
    /// @return tells this sink the position
    default BackupSink behind(BackupSink pieces) {
        return new BackupSink() {
            @Override
            public void piece(byte[] bytes, int offset, int length) {
                pieces.piece(bytes, offset, length);
            }

            @Override
            public void position(FeedPosition position) {
                BackupSink.this.position(position);
            }
        };
    }
}
