// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.apply;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.rqlite.api.Bytes;
import org.rqlite.engine.log.RecordCodec;
import org.rqlite.engine.log.ReplicatedRecord;
import org.rqlite.engine.log.ReplicatedRecord.Member;
import org.rqlite.engine.log.TermIndex;
import org.rqlite.store.disk.Recovered;

/// What the log has made of this node so far.
///
/// @param at last entry applied, committed in the database (I3)
/// @param record the replicated record after it; empty before the founding entry
/// @param when this node's clock when it was applied; for reports alone
/// @param keys the [KeySlots] if this is the state of a snapshot; otherwise empty
public record Applied(TermIndex at, Optional<ReplicatedRecord> record, Instant when, Bytes keys) {
    /// The state of an empty database.
    public static final Applied NONE = new Applied(TermIndex.NONE, Optional.empty(), Instant.EPOCH);

    /// A state without the slots of keys.
    public Applied(TermIndex at, Optional<ReplicatedRecord> record, Instant when) {
        this(at, record, when, Bytes.EMPTY);
    }

    /// The state that a snapshot holds.
    public static Applied of(Recovered.At snapshot) {
        var bytes = snapshot.record().toArray();
        return new Applied(
                snapshot.termIndex(), Optional.of(RecordCodec.decode(bytes)), Instant.EPOCH, RecordCodec.keys(bytes));
    }

    /// What the markers of a snapshot hold of it. The cluster must be founded.
    public Bytes encode() {
        return Bytes.copyOf(RecordCodec.encode(record.orElseThrow(), keys));
    }

    /// The members in the replicated record; empty before the founding entry.
    public List<Member> members() {
        return record.map(ReplicatedRecord::members).orElse(List.of());
    }

    /// The member with this id in the replicated record.
    public Optional<Member> member(String id) {
        return record.flatMap(known -> known.member(id));
    }
}
