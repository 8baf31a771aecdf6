// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.peer;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.rqlite.api.Bytes;
import org.rqlite.api.IdempotencyKey;
import org.rqlite.api.Verification;
import org.rqlite.store.founding.FoundingMessage;

/// What one node asks another, the [Greeting] apart.
public sealed interface Question {
    /// How do you stand? Answered by [Answer.Meta]; the only question that a node of another cluster answers.
    record Meta() implements Question {}

    /// Make me a member. Answered by [Answer.Done], [Answer.NotLeader] or [Answer.Refused].
    ///
    /// @param voter false for a learner
    record Join(boolean voter) implements Question {}

    /// I am here, let us found a cluster. Answered by [Answer.Done] or [Answer.Refused].
    record Notify() implements Question {}

    /// I am about to found a cluster with others: do you know of anything against it, and will you consent to nobody
    /// else meanwhile? Answered by [Answer.Done] or [Answer.Refused].
    ///
    /// @param attempt of the speaker, counted in its process
    /// @param sought false to give this attempt's consent back
    record Consent(long attempt, boolean sought) implements Question {}

    /// These nodes I know (S3). Answered by [Answer.Known].
    ///
    /// @param known at least the speaker itself
    record Hello(List<Announcement> known) implements Question {
        /// Copies `known`.
        public Hello {
            known = List.copyOf(known);
        }
    }

    /// What is your term in this cluster? Answered by [Answer.TermIs].
    ///
    /// @param cluster the group asked about
    record Term(UUID cluster) implements Question {}

    /// From which index on is a read linearizable now? Asked of the leader; answered by [Answer.ReadIndexIs],
    /// [Answer.NotLeader] or [Answer.Refused].
    ///
    /// @param cluster the group asked about
    record ReadIndex(UUID cluster) implements Question {}

    /// How much room has your disk? Answered by [Answer.RoomIs].
    record Room() implements Question {}

    /// Where does your log end? Asked for `peers.json`; answered by [Answer.LogIs]. Known from feature level 4.
    record Log() implements Question {}

    /// What do your flags ask of the record? Answered by [Answer.WishesAre]. Known from feature level 4.
    record Wishes() implements Question {}

    /// Which process are you, and how long have you run? Answered by [Answer.UptimeIs]. Known from feature level 5.
    record Uptime() implements Question {}

    /// Send me a piece of your first change file that has an entry after an index. Answered by
    /// [Answer.ChangesAre], or by [Answer.Done] if there is none. Known from feature level 4.
    ///
    /// @param after counted from 1
    /// @param offset of the piece in the file
    record Changes(long after, long offset) implements Question {}

    /// What concerns the comparison of databases.
    sealed interface OfVerification extends Question {}

    /// How does the comparison stand? Asked of the leader; answered by [Answer.Verified] or [Answer.NotLeader].
    ///
    /// @param anew whether to begin one, if none is under way
    record Verify(boolean anew) implements OfVerification {}

    /// What have you hashed for this entry? Answered by [Answer.PieceIs], by [Answer.Done] while it is being hashed, or
    /// by [Answer.Refused].
    ///
    /// @param index of the entry
    record Piece(long index) implements OfVerification {}

    /// Your database is not what a majority holds: end, and fetch another. Answered by [Answer.Done] or
    /// [Answer.Refused].
    ///
    /// @param index of the entry at which it differs
    /// @param right hash of what the majority holds there
    /// @param source node-to-node address of a node that holds it
    record Differs(long index, Bytes right, String source) implements OfVerification {}

    /// This is how a verification has ended. Answered by [Answer.Done]. Known from feature level 4.
    ///
    /// @param report of the leader, or of a node that has found its own file damaged
    record Ended(Verification.Report report) implements OfVerification {}

    /// What is the last result that you know? Answered by [Answer.Verified], or by [Answer.Done] if there is none.
    /// Known from feature level 4.
    record LastResult() implements OfVerification {}

    /// What concerns running requests. Known from feature level 4.
    sealed interface OfRunning extends Question {}

    /// Which requests are running or waiting? Answered by [Answer.Running].
    record Running() implements OfRunning {}

    /// Cancel a request. Answered by [Answer.Cancelled].
    ///
    /// @param id as [Answer.Running] has it
    record Cancel(String id) implements OfRunning {}

    /// The same for the request's own client, who alone knows its key.
    record CancelOwn(IdempotencyKey key) implements OfRunning {}

    /// A step of a founding, or an unasked reply of one. Answered by [Answer.Founding].
    ///
    /// @param message what is asked or told
    record Found(FoundingMessage message) implements Question {}

    /// Take a node out of the cluster. Answered by [Answer.Done], [Answer.NotLeader] or [Answer.Refused].
    ///
    /// @param nodeId which
    record Remove(String nodeId) implements Question {}

    /// Hand your leadership over. Answered by [Answer.Done], [Answer.NotLeader] or [Answer.Refused].
    ///
    /// @param successor whom to; empty for the most up-to-date voter
    record StepDown(Optional<String> successor) implements Question {}
}
