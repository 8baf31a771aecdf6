// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.util.Optional;
import org.rqlite.api.StatementResult.Failed;
import org.rqlite.engine.sql.SqlStatement;
import org.rqlite.engine.sql.SqlStatement.Feature;

/// `PRAGMA case_sensitive_like` on one writing connection (S4). One thread.
///
/// Whatever its value, the pragma redefines `like()` for the life of the connection, and not as
/// deterministic. SQLite then refuses `LIKE` in an index or a generated column, and calls a schema corrupt
/// that has it. So the pragma runs only when the setting changes, and a connection is replaced once the
/// setting is off again.
final class LikeSetting {
    static final String NAME = "case_sensitive_like";
    static final String ON = "PRAGMA " + NAME + " = ON";

    // feature levels
    private static final int PROTECTS_INDEXES = 4;
    private static final int ALLOWS_INDEXES = 5;

    private static final Failed INDEXES_LIKE = new Failed(
            ResultCodes.ERROR,
            "LIKE is not supported in an index or generated column: it depends on a setting; use GLOB or instr()");
    private static final Failed SETTING_IS_ON = new Failed(
            ResultCodes.ERROR,
            "LIKE is not supported in an index or generated column while case_sensitive_like is on: use GLOB,"
                    + " or switch the setting off in an earlier request");
    private static final Failed CHANGES_LIKE = new Failed(
            ResultCodes.ERROR,
            "PRAGMA case_sensitive_like is not supported while an index or generated column uses LIKE: drop that in an earlier request");

    private final Writer writer;
    private final boolean leftAlone; // below ALLOWS_INDEXES, since the file or an extension needs the original
    private boolean redefined;
    private boolean indexed; // at some time during this request, so that a rollback may bring it back

    LikeSetting(Writer writer, boolean on) {
        this.writer = writer;
        leftAlone = isReplaced() || (!on && isIndexed());
    }

    /// Whether the setting can be on.
    boolean isPossible() {
        return !isReplaced() && !isIndexed();
    }

    /// Whether it is on. The pragma cannot be queried.
    boolean isOn() {
        return !isReplaced() && isOn(writer.connection());
    }

    /// Whether the setting must be switched off, because the schema or an extension rules it out.
    boolean isRuledOut() {
        return writer.level() >= ALLOWS_INDEXES && writer.settings().caseSensitiveLike() && !isPossible();
    }

    /// Whether only a new connection behaves as that of a node which has just started.
    boolean needsNewConnection() {
        return writer.level() >= ALLOWS_INDEXES
                && redefined
                && !writer.settings().caseSensitiveLike();
    }

    /// Whether the connection could not read the schema again.
    boolean hidesSchema() {
        return writer.settings().caseSensitiveLike() && isIndexed();
    }

    /// Puts the setting into force before the first request; the level is not known when a connection is
    /// opened.
    void beginRequest() {
        indexed = false;
        var on = writer.settings().caseSensitiveLike();
        if (redefined || (writer.level() >= ALLOWS_INDEXES ? !on : leftAlone)) return;
        writer.connection().run("PRAGMA " + NAME + " = " + on);
        redefined = true;
    }

    /// Looks at each statement before it runs.
    ///
    /// @return why it must not
    Optional<Failed> objection(SqlStatement statement) {
        var allowsIndexes = writer.level() >= ALLOWS_INDEXES;
        if (statement.features().contains(Feature.INDEXES_LIKE) && (allowsIndexes ? isReplaced() : leftAlone))
            return Optional.of(INDEXES_LIKE);
        if (allowsIndexes && redefined && statement.features().contains(Feature.MAY_INDEX_LIKE)) {
            writer.connection()
                    .prepare(statement.text())
                    .close(); // SQLite refuses it itself, unless the word is a name
            return Optional.of(SETTING_IS_ON);
        }
        indexed = (allowsIndexes && indexed) || isIndexed();
        if (!isPragma(statement)) return Optional.empty();
        if (writer.level() >= PROTECTS_INDEXES && isReplaced()) return Optional.of(ActiveExtensions.REPLACES_LIKE);
        if (isRedundant(statement)) return Optional.empty();
        if (writer.level() >= PROTECTS_INDEXES && indexed) return Optional.of(CHANGES_LIKE);
        redefined = true;
        return Optional.empty();
    }

    /// Whether a statement would switch the setting off while it has never been on. It must not even be
    /// compiled.
    boolean isRedundant(SqlStatement statement) {
        if (!isPragma(statement) || redefined || writer.level() < ALLOWS_INDEXES) return false;
        try (var scratch = LowLevelSqlite.inMemory()) {
            scratch.run(statement.text());
            return !isOn(scratch);
        }
    }

    private boolean isIndexed() {
        return writer.level() >= ALLOWS_INDEXES
                ? writer.schema().mayIndexLike()
                : writer.schema().indexesLike();
    }

    private boolean isReplaced() {
        return writer.connection().extensions().replaceLike();
    }

    private static boolean isPragma(SqlStatement statement) {
        return statement.pragma().isPresent() && statement.pragma().get().name().equals(NAME);
    }

    private static boolean isOn(SqliteConnection connection) {
        try (var query = connection.prepare("SELECT 1 WHERE 'a' NOT LIKE 'A'")) {
            return query.step();
        }
    }
}
