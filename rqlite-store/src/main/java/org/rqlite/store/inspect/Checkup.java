// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.inspect;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.rqlite.engine.log.EntryCodec;
import org.rqlite.engine.log.ReplicatedRecord;
import org.rqlite.engine.log.ReplicatedRecord.Member;
import org.rqlite.engine.log.UnknownEntryException;
import org.rqlite.security.PeerSecurity;
import org.rqlite.store.StoreException;
import org.rqlite.store.damage.Damage;
import org.rqlite.store.damage.FolderChecks;
import org.rqlite.store.damage.KnownCluster;
import org.rqlite.store.disk.CopyMark;
import org.rqlite.store.disk.StoppedDatabase;
import org.rqlite.store.membership.LostMajority;
import org.rqlite.store.peer.Question;
import org.rqlite.store.peer.RollCall;

/// Finds out whether a node would start on its data directory and get a leader. Changes nothing.
///
/// @param dataFolder exists
/// @param nodeId what the flags say; it counts only if the directory does not tell
/// @param address the node-to-node address that the node advertises
/// @param security with which the node would call the other members
public record Checkup(Path dataFolder, String nodeId, String address, PeerSecurity security) {
    private static final String NEWER = "run the version that wrote the data directory";

    /// Something that is wrong.
    ///
    /// @param isFatal whether a start would fail now
    /// @param fault lower case, no full stop
    /// @param cure likewise; empty if the fault names it
    public record Problem(boolean isFatal, String fault, String cure) {}

    /// Makes the checks of a start. No node may be running on the directory.
    ///
    /// @param foreignKeys the flag `-fk`
    /// @return none if the node would start
    /// @throws IOException if the directory cannot be read
    public List<Problem> start(boolean foreignKeys) throws IOException {
        try {
            var copy = new CopyMark(dataFolder).refusal();
            if (copy.isPresent()) return List.of(new Problem(true, copy.get(), ""));
            var checks = new FolderChecks(dataFolder);
            var cluster = KnownCluster.read(dataFolder, nodeId, address);
            var damage = checks.damage();
            if (damage.isEmpty()) damage = new StoppedDatabase(dataFolder.resolve("db")).loss(checks.log());
            var problems = new ArrayList<Problem>();
            damage.ifPresent(fault -> problems.add(problem(new Damage(fault, cluster))));
            checks.otherCluster().ifPresent(fault -> problems.add(new Problem(true, fault, "")));
            cluster.record().flatMap(record -> misfit(record, foreignKeys)).ifPresent(problems::add);
            return problems;
        } catch (StoreException e) {
            return List.of(new Problem(true, String.valueOf(e.getMessage()), ""));
        } catch (UnknownEntryException e) {
            return List.of(new Problem(true, String.valueOf(e.getMessage()), NEWER));
        }
    }

    /// Asks the other voters whether enough of them are there to elect a leader with this node.
    ///
    /// @return empty if there are, or if the directory names no members
    /// @throws IOException if the directory cannot be read
    public Optional<Problem> majority() throws IOException {
        try {
            var cluster = KnownCluster.read(dataFolder, nodeId, address);
            var silent = silentVoters(cluster);
            var voters = voters(cluster).size();
            if (2 * silent.size() < voters || silent.isEmpty()) return Optional.empty();
            return Optional.of(
                    new Problem(false, LostMajority.fault(named(silent), voters), LostMajority.cure(dataFolder)));
        } catch (StoreException | UnknownEntryException _) { // said by start()
            return Optional.empty();
        }
    }

    /// A member is repaired at its start if the others are a majority without it.
    private Problem problem(Damage damage) {
        var cluster = damage.cluster();
        var others = voters(cluster).stream().filter(voter -> !voter.id().equals(cluster.nodeId()));
        var answering = others.count() - silentVoters(cluster).size();
        var isRepaired =
                damage.cluster().isMember() && 2 * answering > voters(cluster).size();
        return new Problem(!isRepaired, damage.fault(), damage.cure());
    }

    private static Optional<Problem> misfit(ReplicatedRecord record, boolean foreignKeys) {
        if (record.featureLevel() > EntryCodec.VERSION) {
            var fault = "the cluster is at feature level %d, but this version supports only level %d"
                    .formatted(record.featureLevel(), EntryCodec.VERSION);
            return Optional.of(new Problem(true, fault, NEWER));
        }
        if (record.foreignKeysFlag() == foreignKeys) return Optional.empty();
        return Optional.of(new Problem(
                false,
                "the cluster has -fk=%s, but this node has -fk=%s".formatted(!foreignKeys, foreignKeys),
                "the cluster takes the new setting once all voters run with it; if you do not want that, start with -fk="
                        + !foreignKeys));
    }

    /// The other voters that do not answer with the data directories that they had.
    private List<Member> silentVoters(KnownCluster cluster) {
        if (cluster.others().isEmpty()) return List.of();
        try (var call = new RollCall(UnaryOperator.identity(), security)) {
            var there = call.ask(cluster.others(), new Question.Meta()).heard().values().stream()
                    .filter(heard -> heard.from().cluster().equals(cluster.id()))
                    .map(heard -> heard.from().member().incarnation())
                    .toList();
            return voters(cluster).stream()
                    .filter(voter -> !voter.id().equals(cluster.nodeId()) && !there.contains(voter.incarnation()))
                    .toList();
        }
    }

    private static List<Member> voters(KnownCluster cluster) {
        return cluster.record().stream()
                .flatMap(record -> record.members().stream())
                .filter(Member::voter)
                .toList();
    }

    private static List<String> named(List<Member> members) {
        return members.stream()
                .map(member -> member.id() + " at " + member.raftAddress())
                .toList();
    }
}
