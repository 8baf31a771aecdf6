// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.log;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/// What every node of a cluster agrees on besides the user's data (A3, S4).
///
/// Changed by log commands only; kept beside the database in the markers, never inside it.
///
/// @param clusterId fixed at founding (S2)
/// @param foreignKeysFlag the flag `-fk` that all voters had last; a loaded database begins with it
/// @param featureLevel lowest level that all members know (S5)
/// @param connection settings of the writer's connection
/// @param lastTimeMillis time of the last request applied (S9)
/// @param members sorted by id
/// @param upload the chunked request under way, if any (S8)
/// @param restoreFailed whether the cluster began empty because its automatic restore failed (S15)
/// @param sections the state of features that came with level 4 or later
public record ReplicatedRecord(
        UUID clusterId,
        boolean foreignKeysFlag,
        int featureLevel,
        ConnectionState connection,
        long lastTimeMillis,
        List<Member> members,
        Optional<Upload> upload,
        boolean restoreFailed,
        Sections sections) {
    /// Copies `members`.
    public ReplicatedRecord {
        members = List.copyOf(members);
    }

    /// The record of a cluster whose restore has not failed, without sections.
    public ReplicatedRecord(
            UUID clusterId,
            boolean foreignKeysFlag,
            int featureLevel,
            ConnectionState connection,
            long lastTimeMillis,
            List<Member> members,
            Optional<Upload> upload) {
        this(
                clusterId,
                foreignKeysFlag,
                featureLevel,
                connection,
                lastTimeMillis,
                members,
                upload,
                false,
                Sections.NONE);
    }

    /// The record behind a change.
    ///
    /// @param change of two foundings the first counts, so another one changes nothing
    /// @return a changed copy
    public ReplicatedRecord after(Entry.RecordChange change) {
        return switch (change) {
            case Entry.Founded _ -> this;
            case Entry.MemberAnnounced(var member) ->
                withMembers(Stream.concat(
                        members.stream().filter(other -> !other.id().equals(member.id())), Stream.of(member)));
            case Entry.MemberRemoved(var id, var incarnation) ->
                withMembers(members.stream()
                        .filter(member ->
                                !member.id().equals(id) || !member.incarnation().equals(incarnation)));
            case Entry.ForeignKeysSet(var on) ->
                new ReplicatedRecord(
                        clusterId,
                        on,
                        featureLevel,
                        connection.withForeignKeys(on),
                        lastTimeMillis,
                        members,
                        upload,
                        restoreFailed,
                        sections);
            case Entry.RestoreEnded(var failed) ->
                new ReplicatedRecord(
                        clusterId,
                        foreignKeysFlag,
                        featureLevel,
                        connection,
                        lastTimeMillis,
                        members,
                        upload,
                        failed,
                        sections);
            case Entry.SectionSet(var name, var content) -> withSections(sections.with(name, content));
            case Entry.LevelRaised(var level) ->
                new ReplicatedRecord(
                        clusterId,
                        foreignKeysFlag,
                        Math.max(level, featureLevel),
                        connection,
                        lastTimeMillis,
                        members,
                        upload,
                        restoreFailed,
                        sections);
        };
    }

    /// A copy with other sections.
    public ReplicatedRecord withSections(Sections others) {
        return new ReplicatedRecord(
                clusterId,
                foreignKeysFlag,
                featureLevel,
                connection,
                lastTimeMillis,
                members,
                upload,
                restoreFailed,
                others);
    }

    private ReplicatedRecord withMembers(Stream<Member> others) {
        return new ReplicatedRecord(
                clusterId,
                foreignKeysFlag,
                featureLevel,
                connection,
                lastTimeMillis,
                others.sorted(Comparator.comparing(Member::id)).toList(),
                upload,
                restoreFailed,
                sections);
    }

    /// One member.
    ///
    /// @param id of the node
    /// @return empty if there is no such member
    public Optional<Member> member(String id) {
        for (var member : members) if (member.id().equals(id)) return Optional.of(member); // with each request
        return Optional.empty();
    }

    /// A node of the cluster.
    ///
    /// @param id its id
    /// @param incarnation made once with its data folder (S1)
    /// @param raftAddress advertised, `host:port`
    /// @param apiUrl base URL of its HTTP API
    /// @param voter false for a learner
    /// @param sqliteVersion of its library, such as `3.54.1`
    /// @param platform operating system and architecture, such as `linux/amd64`
    public record Member(
            String id,
            UUID incarnation,
            String raftAddress,
            String apiUrl,
            boolean voter,
            String sqliteVersion,
            String platform) {
        /// The same node as voter or learner.
        ///
        /// @param votes in place of [#voter()]
        /// @return a changed copy
        public Member withVote(boolean votes) {
            return new Member(id, incarnation, raftAddress, apiUrl, votes, sqliteVersion, platform);
        }
    }

    /// A large request whose chunks are arriving.
    ///
    /// @param id of the upload
    /// @param received chunks applied so far
    /// @param of chunks in all
    public record Upload(UUID id, int received, int of) {}
}
