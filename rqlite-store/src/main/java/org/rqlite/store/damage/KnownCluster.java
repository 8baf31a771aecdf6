// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.damage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.rqlite.engine.log.EntryFormatException;
import org.rqlite.engine.log.RecordCodec;
import org.rqlite.engine.log.ReplicatedRecord;
import org.rqlite.engine.log.ReplicatedRecord.Member;
import org.rqlite.engine.log.TermIndex;
import org.rqlite.store.StoreConfig;
import org.rqlite.store.apply.Applied;
import org.rqlite.store.apply.AppliedState;
import org.rqlite.store.disk.DataFolderException;
import org.rqlite.store.disk.DatabaseFolder;
import org.rqlite.store.disk.NodeFile;
import org.rqlite.store.founding.Candidate;
import org.rqlite.store.founding.FoundingFile;
import org.rqlite.store.founding.FoundingId;
import org.rqlite.store.membership.AddressFile;
import org.rqlite.store.raft.LoggedRecord;

/// What a data directory says about its cluster, from whichever of its files can still be read.
///
/// @param dataFolder that was read
/// @param nodeId of the directory's node
/// @param id of the cluster; empty if the node has never belonged to one
/// @param record as snapshot and log leave it
/// @param others node-to-node addresses at which other members were known; empty for the only node of a cluster
public record KnownCluster(
        Path dataFolder, String nodeId, Optional<UUID> id, Optional<ReplicatedRecord> record, List<String> others) {
    private static final Pattern UUID_FORM = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /// Copies `others`.
    public KnownCluster {
        others = List.copyOf(others);
    }

    /// Reads the data directory of a node that is being started.
    public static KnownCluster of(StoreConfig config) throws IOException {
        var address = config.addresses().raftAddress();
        return read(
                config.dataFolder(),
                config.identity().nodeId().orElse(config.addresses().defaultId()),
                address);
    }

    /// Reads a data directory, which may be in use.
    ///
    /// @param nodeId what the flags say; it counts only if `node.json` cannot be read
    /// @param ownAddress the node-to-node address that the node advertises now
    public static KnownCluster read(Path dataFolder, String nodeId, String ownAddress) throws IOException {
        var self = node(dataFolder).map(NodeFile::nodeId).orElse(nodeId);
        var id = id(dataFolder);
        var snapshot = new Applied(TermIndex.NONE, lastRecord(dataFolder), Instant.EPOCH);
        var record = new LoggedRecord(dataFolder.resolve("raft"), () -> id, new AppliedState(snapshot)).current();
        var members = record.isPresent()
                ? record.get().members().stream().map(KnownCluster::candidate).toList()
                : founders(dataFolder, id);
        var others = new ArrayList<>(members.stream().map(Candidate::address).toList());
        others.addAll(new AddressFile(dataFolder).addresses());
        others.removeIf(ownAddress::equals);
        for (var member : members) if (member.id().equals(self)) others.removeIf(member.address()::equals);
        return new KnownCluster(
                dataFolder, self, id, record, others.stream().distinct().toList());
    }

    /// The cluster that `node.json` names; if that file is lost, the one whose log is there.
    public static Optional<UUID> id(Path dataFolder) throws IOException {
        var node = node(dataFolder);
        if (node.isPresent()) return node.get().clusterId();
        var groups = groups(dataFolder);
        return groups.size() == 1
                ? Optional.of(groups.getFirst())
                : lastRecord(dataFolder).map(ReplicatedRecord::clusterId);
    }

    /// Whether the cluster has other members, and the node is known to be one under its id.
    public boolean isMember() {
        return id.isPresent()
                && !others.isEmpty()
                && record.map(known -> known.member(nodeId).isPresent()).orElse(true);
    }

    /// The clusters of which the directory holds a log.
    static List<UUID> groups(Path dataFolder) throws IOException {
        var raft = dataFolder.resolve("raft");
        if (!Files.isDirectory(raft)) return List.of();
        try (var files = Files.list(raft)) {
            return files.filter(Files::isDirectory)
                    .map(group -> group.getFileName().toString())
                    .filter(UUID_FORM.asMatchPredicate())
                    .map(UUID::fromString)
                    .toList();
        }
    }

    private static Optional<NodeFile> node(Path dataFolder) throws IOException {
        try {
            return NodeFile.read(dataFolder);
        } catch (DataFolderException _) { // reported by FolderChecks
            return Optional.empty();
        }
    }

    private static Optional<ReplicatedRecord> lastRecord(Path dataFolder) throws IOException {
        try {
            return DatabaseFolder.lastRecord(dataFolder).map(bytes -> RecordCodec.decode(bytes.toArray()));
        } catch (EntryFormatException _) { // the other files may still tell
            return Optional.empty();
        }
    }

    private static List<Candidate> founders(Path dataFolder, Optional<UUID> id) throws IOException {
        try {
            var foundings = FoundingFile.read(dataFolder);
            return id.flatMap(cluster -> foundings.entry(new FoundingId(cluster)))
                    .map(entry -> entry.plan().members())
                    .orElse(List.of());
        } catch (DataFolderException _) { // reported by FolderChecks
            return List.of();
        }
    }

    private static Candidate candidate(Member member) {
        return Candidate.of(member.id(), member.incarnation(), member.raftAddress());
    }
}
