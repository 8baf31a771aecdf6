// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.peer;

import java.util.List;
import java.util.Optional;
import org.rqlite.api.Bytes;
import org.rqlite.api.RunningRequests;
import org.rqlite.api.Verification;
import org.rqlite.engine.log.ReplicatedRecord.Member;
import org.rqlite.engine.log.Sections;
import org.rqlite.engine.sqlite.ContentPiece;
import org.rqlite.store.LogEnd;
import org.rqlite.store.founding.FoundingMessage;

/// What a node answers to a [Question].
public sealed interface Answer {
    /// How the node stands.
    ///
    /// @param leader as far as it knows
    /// @param commitIndex counted from 0; -1 for none
    /// @param appliedIndex counted from 0; -1 for none
    /// @param term its current one
    /// @param version of its program
    record Meta(Optional<Member> leader, long commitIndex, long appliedIndex, long term, String version)
            implements Answer {}

    /// It is done; what that means, the question says.
    record Done() implements Answer {}

    /// Nothing was done, ask the leader.
    ///
    /// @param leader as far as it knows
    record NotLeader(Optional<Member> leader) implements Answer {}

    /// Nothing was done, nor will be.
    ///
    /// @param reason for people: fault, then cure
    record Refused(String reason) implements Answer {}

    /// The nodes that this one knows (S3).
    ///
    /// @param known at least the speaker itself, if it has a cluster
    record Known(List<Announcement> known) implements Answer {
        /// Copies `known`.
        public Known {
            known = List.copyOf(known);
        }
    }

    /// The node's term.
    ///
    /// @param inGroup whether it has the group asked about; else `term` means nothing
    /// @param term 0 or more
    record TermIs(boolean inGroup, long term) implements Answer {}

    /// A read of a database that has applied this index is linearizable.
    ///
    /// @param index counted from 0
    record ReadIndexIs(long index) implements Answer {}

    /// The node's disk.
    ///
    /// @param freeBytes that the node may still write
    /// @param reserveBytes that it keeps free for upkeep; 0 for none
    record RoomIs(long freeBytes, long reserveBytes) implements Answer {}

    /// The node's process.
    ///
    /// @param process a number that tells it from other processes of the same node
    /// @param millis since it has opened its store
    record UptimeIs(long process, long millis) implements Answer {}

    /// What the flags of a node ask of the replicated record.
    ///
    /// @param wishes by the name of the section that each concerns
    record WishesAre(Sections wishes) implements Answer {}

    /// A piece of a change file.
    ///
    /// @param after the index before the entries that the file covers
    /// @param through the index of the last of them
    /// @param size of the file up to that entry
    /// @param piece its bytes from the offset that was asked for
    record ChangesAre(long after, long through, long size, Bytes piece) implements Answer {}

    /// The node's log.
    ///
    /// @param end empty if the node belongs to no cluster
    /// @param origin the log of an earlier cluster from which this node created its present one
    /// @param leads whether the node is the leader
    record LogIs(Optional<LogEnd> end, Optional<LogEnd> origin, boolean leads) implements Answer {}

    /// A piece of the node's database.
    ///
    /// @param piece hashed
    record PieceIs(ContentPiece piece) implements Answer {}

    /// How the comparison of databases stands.
    ///
    /// @param report of the leader
    record Verified(Verification.Report report) implements Answer {}

    /// The requests that are running or waiting on the node.
    ///
    /// @param listing small enough for one message
    record Running(RunningRequests.Listing listing) implements Answer {}

    /// What became of a [Question.Cancel].
    ///
    /// @param found whether the node has the request
    /// @param forwardedTo id of the node to which it has forwarded it, which must be asked too; else empty
    record Cancelled(boolean found, String forwardedTo) implements Answer {}

    /// What the founding has to say.
    ///
    /// @param reply empty to what expects none
    record Founding(Optional<FoundingMessage.Reply> reply) implements Answer {}
}
