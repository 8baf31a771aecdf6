// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.rqlite.api.StatementResult;
import org.rqlite.api.StatementResult.Failed;
import org.rqlite.engine.log.LoggedRequest;
import org.rqlite.engine.sql.SchemaText;
import org.rqlite.engine.sql.SqlStatement;
import org.rqlite.engine.sql.SqlStatement.Feature;
import org.rqlite.engine.sql.Verb;

/// Captures the changes of one writing connection by temporary triggers. While it is off, the connection has
/// nothing of it. Apply thread only.
final class Capture {
    /// The SQL function that numbers a note, given the id of its table and the size of its values.
    static final String NUMBER = SchemaText.CAPTURE_PREFIX + "_number";
    /// The SQL function that tells whether the text of the running statement has a `REPLACE`.
    static final String REPLACES = SchemaText.CAPTURE_PREFIX + "_replaces";

    private static final long REQUEST_BYTES_MAX = 256L << 20; // C5
    private static final int NOTE_BYTES = 24; // besides its values and one byte for each column
    private static final long KEPT_BYTES_MAX = 16 << 20; // of the temporary file, which never shrinks by itself
    private static final Failed RESERVED =
            new Failed(ResultCodes.ERROR, "names that begin with " + SchemaText.CAPTURE_PREFIX + " are reserved");
    private static final Failed DISTURBS = new Failed(
            ResultCodes.ERROR,
            "temporary triggers and sqlite_temp_schema are not supported in writes while changes are captured: create an ordinary trigger and drop it afterwards");

    private final Writer writer;
    private final CaptureTriggers triggers;
    private final Notes notes;
    private final Set<CapturedTable> probed = new HashSet<>(); // by the running statement
    private CaptureRules rules = CaptureRules.NONE;
    private ChangeSink sink = ChangeSink.NONE;
    private boolean on;
    private boolean replaces; // the running statement
    private boolean schemaChanged; // since the notes were drained, though perhaps back again
    private long requestBytes;
    private long waitingBytes;
    private long roomBytes = Long.MAX_VALUE; // only a draft has less

    Capture(Writer writer) {
        this.writer = writer;
        triggers = new CaptureTriggers(writer.connection());
        notes = new Notes(writer, triggers::table);
    }

    boolean isOn() {
        return on;
    }

    /// Captures by other rules from now on. No transaction may be open.
    void follow(CaptureRules next, ChangeSink changes) {
        sink = changes;
        if (next.equals(rules)) return;
        if (!on) {
            writer.connection().defineDirect(NUMBER, 2, this::number);
            writer.connection().defineDirect(REPLACES, 0, call -> call.answer(replaces ? 1 : 0));
        }
        rules = next;
        on = next.isOn();
        triggers.keepOnly(triggers.update(rules));
        if (!on) for (var table : triggers.noteTables()) writer.connection().run("DROP TABLE temp." + table);
        writer.schema().invalidate(); // so that the drafter is replaced
    }

    /// Captures as the connection does whose place this one takes, or whose requests it drafts.
    void follow(Capture other) {
        follow(other.rules, other.sink);
    }

    /// Creates the triggers again after all temporary objects were dropped.
    void installAgain() {
        if (on) triggers.keepOnly(triggers.update(rules));
    }

    /// Why a statement must not run: it would see or disturb what depends on this node's past.
    Optional<Failed> objection(SqlStatement statement) {
        if (statement.features().contains(Feature.NAMES_CAPTURE)) return Optional.of(RESERVED);
        return on && !statement.readOnly() && statement.features().contains(Feature.DISTURBS_CAPTURE)
                ? Optional.of(DISTURBS)
                : Optional.empty();
    }

    void beginRequest(LoggedRequest request) {
        requestBytes = 0;
        if (on) notes.begin(request);
    }

    /// A draft begins; the notes of the last one were rolled back.
    void beginDraft() {
        notes.forget();
        waitingBytes = 0;
    }

    /// A request of a draft begins, whose notes must fit on the disks of all nodes (C5).
    void beginDrafted(long bytesMax) {
        requestBytes = 0;
        roomBytes = bytesMax;
    }

    boolean lacksRoom() {
        return waitingBytes > roomBytes;
    }

    /// Runs a statement that may write.
    StatementResult around(SqlStatement statement, Supplier<StatementResult> run) {
        var defines = switch (statement.verb()) {
            case CREATE, DROP, ALTER, VACUUM -> true;
            default -> false;
        };
        var version = defines ? schemaVersion() : 0;
        if (statement.verb() == Verb.ALTER) triggers.drop(SchemaText.alteredTable(statement.text()));
        replaces = statement.features().contains(Feature.REPLACES);
        probed.clear();
        var before = notes.last();
        var rollbacks = writer.rollbacks();
        var result = run.get();
        if (notes.last() > before + 1 && writer.rollbacks() == rollbacks) {
            if (defines)
                probed.retainAll(triggers.update(rules)); // the cascades of a dropped table may have reached it
            for (var table : probed) notes.findReplaced(table, before);
        }
        if (!defines) return result;
        schemaChanged = true;
        triggers.update(rules);
        if (!(result instanceof Failed) && schemaVersion() != version) notes.schema(statement.text());
        return result;
    }

    /// Hands over the changes that were committed. No transaction may be open.
    void drain() {
        if (!on) return;
        if (schemaChanged) notes.keepOnly(triggers.noteTables());
        notes.drain(sink);
        if (waitingBytes > KEPT_BYTES_MAX && !writer.like().hidesSchema()) writer.dropTemporary();
        else if (schemaChanged) installAgain();
        schemaChanged = false;
        waitingBytes = 0;
    }

    private long schemaVersion() {
        return writer.number("PRAGMA main.schema_version");
    }

    private void number(SqlFunction.Call call) {
        if (!(call.argument(0) instanceof Long id && call.argument(1) instanceof Long bytes))
            throw new SqliteException(ResultCodes.ERROR, RESERVED.message());
        var table = triggers.table(id.intValue());
        var size = bytes + table.width() + NOTE_BYTES;
        requestBytes += size;
        waitingBytes += size;
        if (requestBytes > REQUEST_BYTES_MAX || lacksRoom()) {
            throw new SqliteException(
                    ResultCodes.ERROR,
                    "the request changes more than " + (REQUEST_BYTES_MAX >> 20)
                            + " MB of rows while changes are captured: change them in several requests");
        }
        if (replaces || table.source().alwaysProbes()) probed.add(table);
        call.answer(notes.next(table.width(), bytes));
    }
}
