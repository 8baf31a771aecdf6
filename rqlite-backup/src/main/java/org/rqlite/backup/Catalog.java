// SPDX-License-Identifier: Apache-2.0
package org.rqlite.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.rqlite.api.storage.Storage;

/// The backups in a storage, told from all else there by their names. Calls block: see [StorageCall].
///
/// @param storage closed with this
/// @param stamped whether each has a name of its own, with the time in front
public record Catalog(Storage storage, boolean stamped) implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Catalog.class.getName());
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("uuuuMMddHHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final String NONE = "there is no backup, with or without a timestamp: check the name";
    private static final String OWNER_SUFFIX = ".cluster";
    private static final int STAMP_LENGTH = 14;
    private static final int LISTED_MAX = 200_000;
    private static final Duration SUMMARY_MAX = Duration.ofSeconds(18);

    /// A backup that is there.
    ///
    /// @param name of its object
    /// @param stored what the storage knows of it
    record Entry(String name, Storage.Stored stored) {
        boolean hasSum(String sha256) {
            return stored.sha256().equals(Optional.of(sha256));
        }
    }

    /// Where the settings point.
    public String location() {
        return storage.location(storage.name());
    }

    /// The one that was stored last.
    Optional<Entry> newest() throws IOException {
        var name = stamped ? newestStamped() : Optional.of(storage.name());
        return name.isEmpty() ? Optional.empty() : find(name.get());
    }

    private Optional<Entry> find(String name) throws IOException {
        return storage.find(name).map(stored -> new Entry(name, stored));
    }

    /// The name for a new one. It sorts last also if an earlier leader's clock was ahead.
    ///
    /// @param newest name of the last one; empty if none is known
    String nextName(Instant now, String newest) {
        if (!stamped) return storage.name();
        var time = timeOf(newest)
                .map(last -> last.plusSeconds(1))
                .filter(now::isBefore)
                .orElse(now);
        return STAMP.format(time) + "_" + storage.name();
    }

    /// The name of the one to restore. If there is none of the kind that the settings say, one of the other kind is
    /// better than an empty cluster.
    private String toRestore() throws IOException {
        if (!stamped && storage.find(storage.name()).isPresent()) return storage.name();
        return newestStamped().orElse(storage.name());
    }

    /// Says for people which one that is. Blocks for 20 seconds at most.
    public String summary() throws IOException {
        return StorageCall.within(SUMMARY_MAX)
                .run(() -> find(toRestore()))
                .map(entry -> storage.location(entry.name()) + " is of "
                        + entry.stored().time().truncatedTo(ChronoUnit.SECONDS))
                .orElse("no backup yet at " + location());
    }

    /// A line for each backup with its time and name, the oldest first.
    List<String> listing() throws IOException {
        var times = new TreeMap<String, Instant>();
        for (var name : stampedNames()) times.put(name, timeOf(name).orElseThrow());
        storage.find(storage.name()).ifPresent(plain -> times.put(storage.name(), plain.time()));
        if (times.isEmpty()) throw new IOException(NONE);
        var chosen = toRestore();
        return times.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .map(backup -> backup.getValue().truncatedTo(ChronoUnit.SECONDS) + "  " + backup.getKey()
                        + (backup.getKey().equals(chosen) ? "  (default)" : ""))
                .toList();
    }

    /// Begins to read the one to restore.
    Download open() throws IOException {
        return open(toRestore());
    }

    /// Begins to read the backup of a name.
    Download open(String name) throws IOException {
        var location = storage.location(name);
        var content = storage.get(name)
                .orElseThrow(
                        () -> new IOException(name.equals(storage.name()) ? NONE : "there is no backup named " + name));
        var own = content.sha256().map(sum -> new Download.Sum(sum, true));
        return new Download(location, content.bytes(), own.or(() -> sumBeside(name)));
    }

    /// For a backup that was copied here, and has lost its metadata on the way. Whoever writes over a backup
    /// leaves the checksum of the old one, so it binds only if it is the younger object.
    private Optional<Download.Sum> sumBeside(String name) {
        try {
            var line = storage.get(name + Storage.SUM_SUFFIX);
            if (line.isEmpty()) return Optional.empty();
            var sha256 = Sha256.read(line.get().bytes());
            var made = storage.find(name + Storage.SUM_SUFFIX)
                    .map(Storage.Stored::time)
                    .orElse(Instant.MIN);
            var binding = storage.lastChange(name).filter(made::isAfter).isPresent();
            return sha256.map(sum -> new Download.Sum(sum, binding));
        } catch (IOException e) { // permissions that were written for rqlite may name the one object alone
            LOG.log(Level.WARNING, "failed to read the checksum beside " + name + ": " + StorageCall.reason(e));
            return Optional.empty();
        }
    }

    /// Looks for a backup that was just stored as a restore would, and reads its beginning.
    ///
    /// @return what is wrong with it; empty if nothing is
    /// @throws IOException if the storage does not tell
    Optional<String> flaw(String name) throws IOException {
        if (stamped && !stampedNames().contains(name)) return Optional.of("the storage does not list it");
        var content = storage.get(name);
        if (content.isEmpty()) return Optional.of("the storage does not find it");
        try (var bytes = content.get().bytes()) {
            return bytes.read() < 0 ? Optional.of("the storage returns it empty") : Optional.empty();
        }
    }

    /// Whether a cluster whose restore failed may write here. It takes a location without backups for itself.
    boolean claim(UUID cluster) throws IOException {
        var owner = storage.get(storage.name() + OWNER_SUFFIX);
        if (owner.isPresent()) {
            try (var text = owner.get().bytes()) {
                var id = cluster.toString();
                if (new String(text.readNBytes(id.length()), UTF_8).equals(id)) return true;
            }
        }
        if (storage.find(storage.name()).isPresent() || newestStamped().isPresent()) return false;
        handTo(cluster);
        return true;
    }

    /// Lets a cluster whose restore failed replace and delete the backups here.
    void handTo(UUID cluster) throws IOException {
        storage.putText(storage.name() + OWNER_SUFFIX, cluster + "\n");
    }

    /// Deletes those that are not to be kept, the oldest first.
    ///
    /// @param current stays in any case
    /// @return how many
    int prune(Keep keep, String current, Instant now) throws IOException {
        if (keep instanceof Keep.All) return 0;
        var names = stampedNames();
        var newer = names.size();
        var deleted = 0;
        for (var name : names) {
            if (keep.keeps(--newer, Duration.between(timeOf(name).orElseThrow(), now)) || name.equals(current))
                continue;
            storage.delete(name + Storage.SUM_SUFFIX); // first: nobody would look for it again
            storage.delete(name);
            deleted++;
        }
        return deleted;
    }

    private Optional<String> newestStamped() throws IOException {
        return stampedNames().stream().max(Comparator.naturalOrder());
    }

    private SortedSet<String> stampedNames() throws IOException {
        var names = new TreeSet<String>();
        storage.list(name -> {
            if (timeOf(name).isPresent()) names.add(name);
            if (names.size() > LISTED_MAX) names.removeFirst();
        });
        return names;
    }

    private Optional<Instant> timeOf(String name) {
        if (name.length() < STAMP_LENGTH || !name.substring(STAMP_LENGTH).equals("_" + storage.name()))
            return Optional.empty();
        try {
            return Optional.of(STAMP.parse(name.substring(0, STAMP_LENGTH), Instant::from));
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        storage.close();
    }
}
