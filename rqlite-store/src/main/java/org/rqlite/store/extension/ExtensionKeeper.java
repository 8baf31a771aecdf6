// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.extension;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.rqlite.api.Bytes;
import org.rqlite.api.Diagnostic;
import org.rqlite.engine.log.Entry;
import org.rqlite.engine.log.ExtensionSet;
import org.rqlite.engine.log.ReplicatedRecord;
import org.rqlite.engine.sqlite.Extensions;
import org.rqlite.store.StoreConfig;
import org.rqlite.store.StoreException;
import org.rqlite.store.membership.ExtensionCheck;
import org.rqlite.store.membership.MemberWishes;
import org.rqlite.store.membership.Self;
import org.rqlite.store.peer.Question;
import org.rqlite.store.raft.RaftNode;
import org.rqlite.store.read.ReadLevels;
import org.rqlite.store.verify.Verifier;

/// Brings the replicated set of extensions to what the flags of all members say (E1). Driven by the node's
/// watch.
public final class ExtensionKeeper {
    private static final System.Logger LOG = System.getLogger(ExtensionKeeper.class.getName());
    private static final Duration SETTLING_MAX = Duration.ofSeconds(10);
    private static final Duration PAUSE_MIN = Duration.ofSeconds(2);
    private static final Duration PAUSE_MAX = Duration.ofMinutes(10); // each attempt stops the reads that run

    private final RaftNode raft;
    private final ExtensionSet own;
    private final MemberWishes wishes;
    private final ReadLevels levels;
    private final Verifier verifier;
    private long leaderlessNanos = System.nanoTime(); // the last look before the first leader
    private boolean hasSeenLeader;
    private Optional<ExtensionSet> proposed = Optional.empty();
    private long againNanos;
    private long pauseNanos;

    public ExtensionKeeper(Self self, RaftNode raft, MemberWishes wishes, ReadLevels levels, Verifier verifier) {
        this.raft = raft;
        this.own = ExtensionCheck.wish(self.wishes()).present();
        this.wishes = wishes;
        this.levels = levels;
        this.verifier = verifier;
    }

    /// What the flags of a node ask for.
    ///
    /// @throws StoreException if they allow what no extension defines
    public static Bytes wish(StoreConfig.Extensions flags, Extensions extensions) {
        var allowed = flags.allowed().stream()
                .map(word -> word.toLowerCase(Locale.ROOT))
                .toList();
        for (var word : allowed) {
            if (!extensions.defines(word))
                throw new StoreException("-extensions-allow names " + word
                        + ", which no extension of -extensions-path defines: correct or remove it");
        }
        var wanted = new ArrayList<>(extensions.installed());
        if (!wanted.isEmpty()) LOG.log(Level.INFO, "loaded extensions: " + String.join(", ", wanted));
        for (var name : flags.retired()) {
            if (!wanted.removeIf(id -> id.equals(name) || id.startsWith(Extensions.name(name) + "@")))
                LOG.log(
                        Level.WARNING,
                        "-extensions-retire names " + name
                                + ", which is not in -extensions-path: correct or remove it");
        }
        var retired = extensions.installed().stream()
                .filter(id -> !wanted.contains(id))
                .toList();
        return new ExtensionSet(wanted, allowed, retired, 0).encode();
    }

    /// The section `extensions` of `/status`.
    public static Diagnostic report(StoreConfig config, Extensions extensions, RaftNode raft) {
        if (extensions.installed().isEmpty()) return Diagnostic.section(Map.of("names", items(List.of())));
        var folder = ExtensionFiles.folder(config.dataFolder());
        var set = ExtensionSet.of(raft.applied().record());
        return Diagnostic.section(Map.of(
                "dir", Diagnostic.of(folder.toString()),
                "names", items(extensions.files()),
                "installed", items(extensions.installed()),
                "in_force", items(set.extensions()),
                "allowed", items(set.allowed()),
                "retired", items(ExtensionCheck.stillLogged(set, raft))));
    }

    private static Diagnostic items(List<String> texts) {
        return new Diagnostic.Items(
                texts.stream().<Diagnostic>map(Diagnostic::of).toList());
    }

    /// Proposes a change if this node leads, and lets a node that has just started serve once none is to come.
    public void look() {
        if (!levels.isSettling() && !raft.isReadyLeader()) return;
        var record = raft.applied().record();
        if (!hasSeenLeader) leaderlessNanos = System.nanoTime();
        if (record.isEmpty() || raft.servingLeader().isEmpty()) return;
        hasSeenLeader = true;
        var set = ExtensionSet.of(record);
        if (proposed.equals(Optional.of(set.present()))) {
            proposed = Optional.empty();
            if (record.get().lastTimeMillis() != 0) verifier.answer(new Question.Verify(true));
        }
        if (set.present().equals(own)) levels.settling(false);
        else pursue(record.get(), set);
    }

    private void pursue(ReplicatedRecord record, ExtensionSet set) {
        var known = new ArrayList<>(List.of(own));
        var others = new ArrayList<String>();
        for (var member : record.members()) {
            var wish = wishes.of(member).map(ExtensionCheck::wish).map(ExtensionSet::present);
            wish.ifPresent(known::add);
            if (!wish.equals(Optional.of(own)))
                others.add("node " + member.id()
                        + wish.map(other -> " has " + text(other))
                                .orElse(" does not answer or has an earlier release"));
        }
        var agreed = set.agreed(known);
        var stays = agreed.equals(set.present());
        if (levels.isSettling() && (stays || System.nanoTime() - leaderlessNanos > SETTLING_MAX.toNanos())) {
            levels.settling(false);
            LOG.log(
                    Level.WARNING,
                    "this node is started with %s, but the cluster keeps %s until all nodes agree and the database allows the change%s"
                            .formatted(text(own), text(set), others.isEmpty() ? "" : ": " + String.join("; ", others)));
        }
        var mayChange = record.featureLevel() >= Entry.SectionSet.LEVEL
                && record.upload().isEmpty()
                && !raft.members().changing();
        if (!stays && mayChange && known.size() > record.members().size() && raft.isReadyLeader()) propose(set, agreed);
    }

    private void propose(ExtensionSet set, ExtensionSet agreed) {
        var isRepeated = proposed.equals(Optional.of(agreed));
        if (isRepeated && System.nanoTime() - againNanos < 0) return;
        pauseNanos = isRepeated ? Math.min(2 * pauseNanos, PAUSE_MAX.toNanos()) : PAUSE_MIN.toNanos();
        againNanos = System.nanoTime() + pauseNanos;
        proposed = Optional.of(agreed);
        var next = new ExtensionSet(agreed.extensions(), agreed.allowed(), ExtensionCheck.stillLogged(set, raft), 0);
        raft.proposer().propose(new Entry.SectionSet(ExtensionSet.SECTION, next.encode()));
    }

    private static String text(ExtensionSet set) {
        return "the extensions " + set.extensions() + (set.allowed().isEmpty() ? "" : " allowing " + set.allowed());
    }
}
