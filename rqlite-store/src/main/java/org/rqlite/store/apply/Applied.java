// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.apply;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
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
public record Applied(TermIndex at, Optional<ReplicatedRecord> record, Instant when) {
    /// The state of an empty database.
    public static final Applied NONE = new Applied(TermIndex.NONE, Optional.empty(), Instant.EPOCH);

    /// The state that a snapshot holds.
    public static Applied of(Recovered.At snapshot) {
        var record = RecordCodec.decode(snapshot.record().toArray());
        return new Applied(snapshot.termIndex(), Optional.of(record), Instant.EPOCH);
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
