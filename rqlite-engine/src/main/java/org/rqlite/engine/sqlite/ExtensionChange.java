// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rqlite.engine.log.ConnectionState;
import org.rqlite.engine.log.ExtensionSet;
import org.rqlite.engine.log.LoggedTransaction;

/// Gives an open database another set of extensions, wholly or not at all (E3).
public final class ExtensionChange {
    private static final System.Logger LOG = System.getLogger(ExtensionChange.class.getName());
    // with the definition of the table, which has the collations and the generated columns
    private static final String INDEXES = "SELECT i.name, i.sql, t.sql FROM main.sqlite_schema i, main.sqlite_schema t"
            + " WHERE i.type = 'index' AND t.type = 'table' AND t.name = i.tbl_name ORDER BY 1";
    private static final String TABLES = "SELECT name FROM main.sqlite_schema WHERE type = 'table' ORDER BY 1";

    private ExtensionChange() {}

    /// Opens all connections anew, builds the indexes that the change concerns, and moves the fence (T1). The WAL
    /// is kept. Apply thread only.
    ///
    /// @return why the database cannot have this set, which every node finds alike; it then keeps the one that it
    ///     had
    /// @throws BrokenDatabaseException if this node lacks an extension, or its disk fails
    public static Optional<String> apply(SqliteEngine engine, ExtensionSet set) throws IOException {
        var config = engine.config();
        var next = config.with(config.extensions().with(set));
        var state = engine.connectionState();
        var objection = new AtomicReference<>(Optional.<String>empty());
        // it also outlives the writers, whose closing would be a checkpoint (I5)
        try (var before = Reader.connect(config, false)) {
            engine.replace("a connection with other extensions", () -> {
                objection.set(adapt(before, next, state));
                if (objection.get().isEmpty()) config.extensions().use(set);
                return state.withFence(LoggedTransaction.stir(state.fence(), 0));
            });
        } catch (SqliteException e) {
            throw new IOException("the database cannot be opened: " + e.getMessage(), e);
        }
        objection
                .get()
                .ifPresentOrElse(
                        why -> LOG.log(
                                Level.ERROR,
                                "the extensions cannot become %s because of %s; drop or change that, or see -extensions-retire"
                                        .formatted(set.extensions(), why)),
                        () -> LOG.log(
                                Level.INFO, "extensions in force: " + set.extensions() + " allowed=" + set.allowed()));
        return objection.get();
    }

    private static Optional<String> adapt(SqliteConnection before, EngineConfig next, ConnectionState state) {
        var was = before.extensions().all();
        var now = next.extensions().active().all();
        var changed = Stream.concat(was.stream(), now.stream())
                .filter(one -> was.contains(one) != now.contains(one))
                .toList();
        var subject = "the schema";
        try (var after = Reader.connect(next, false);
                var writer = Writer.open(next, state)) {
            ClientLimits.allowWhatSqliteDoes(writer.connection());
            for (var table : SavedTable.rows(before, TABLES)) {
                subject = "the table " + table.getFirst();
                var read = "SELECT * FROM main." + SqlDump.quoted(table.getFirst());
                // a module that writes may not use could fail on one node alone, so only its absence counts
                if (lack(before, read).isEmpty() && lack(after, read).isPresent())
                    return lack(after, read).map((subject + ": ")::concat);
            }
            writer.run("BEGIN IMMEDIATE");
            for (var index : indexes(before, changed)) {
                subject = "the index " + index;
                writer.connection().run("REINDEX main." + SqlDump.quoted(index));
            }
            writer.run("COMMIT");
            return Optional.empty();
        } catch (SqliteException e) {
            // the same schema has just been read with the other set, so the file is not at fault
            if (!String.valueOf(e.getMessage()).startsWith("malformed database schema")) ResultCodes.haltIfBroken(e);
            return Optional.of(subject + ": " + e.getMessage());
        }
    }

    /// What a connection lacks to compile a statement.
    private static Optional<String> lack(SqliteConnection connection, String sql) {
        try (var _ = connection.prepare(sql)) {
            return Optional.empty();
        } catch (SqliteException e) {
            ResultCodes.haltIfBroken(e);
            return Optional.ofNullable(e.getMessage())
                    .filter(text -> text.matches(
                            "(?s)(no such (module|collation|tokenizer)|unknown function|no query solution).*"));
        }
    }

    /// The indexes that may depend on some extensions, because they or their tables name what these define.
    static List<String> indexes(SqliteConnection connection, List<Extension> extensions) {
        var words = extensions.stream()
                .flatMap(Extension::words)
                .map(Pattern::quote)
                .collect(Collectors.joining("|"));
        if (words.isEmpty()) return List.of();
        var named = Pattern.compile("(?i)(?<!\\w)(" + words + ")(?!\\w)");
        return SavedTable.rows(connection, INDEXES).stream()
                .filter(row -> named.matcher(row.get(1) + " " + row.get(2)).find())
                .map(List::getFirst)
                .toList();
    }
}
