// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.rqlite.api.StatementResult;

/// The statements of one request that have rolled its draft back, as `OR ROLLBACK` does. In the log the
/// statements before them stay committed, so the request is drafted again with these imitated (S16). One
/// thread.
final class KnownRollbacks {
    private final Writer writer;
    private final Map<Integer, Effect> effects = new HashMap<>(); // by the number of the statement
    private int statement; // counts those of this pass that may write

    /// What a statement has left, apart from its rollback.
    private record Effect(StatementResult result, long draws, long lastInsertId) {}

    KnownRollbacks(Writer writer) {
        this.writer = writer;
    }

    /// Another request begins.
    void clear() {
        effects.clear();
        statement = 0;
    }

    /// Notes that the last statement has rolled the draft back. The request then begins again.
    ///
    /// @return false if that was known, so that another pass would come no further
    boolean add(StatementResult result) {
        var effect =
                new Effect(result, writer.functions().draws(), writer.counters().lastInsertId());
        if (effects.putIfAbsent(statement, effect) != null) return false;
        statement = 0;
        return true;
    }

    /// Is asked before each statement that may write.
    ///
    /// @return its result if it is known to roll back; the counters and the random sequence are then as after
    ///     it
    Optional<StatementResult> next() {
        var effect = effects.get(++statement);
        if (effect == null) return Optional.empty();
        writer.functions().skipTo(effect.draws());
        writer.counters().restore(effect.lastInsertId(), 0);
        return Optional.of(effect.result());
    }
}
