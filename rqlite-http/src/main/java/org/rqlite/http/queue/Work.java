// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.queue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.rqlite.api.IdempotencyKey;
import org.rqlite.api.Parameter;
import org.rqlite.api.Statement;
import org.rqlite.api.Value;
import org.rqlite.security.Caller;

/// The statements of one request that is to be queued.
///
/// @param statements none empty; none at all for a request that only marks a place in the queue
/// @param bytes of memory that they take, by estimate
/// @param alone whether they may not share a batch: a transaction left open would undo what follows (H11)
/// @param caller in whose name they go to the leader; a batch has one
/// @param key that the client gave them
public record Work(List<Statement> statements, long bytes, boolean alone, Caller caller, Optional<IdempotencyKey> key) {
    private static final long STATEMENT_BYTES = 96; // the objects of one, besides its text
    private static final long PARAMETER_BYTES = 80;

    /// Copies `statements`.
    public Work {
        statements = List.copyOf(statements);
    }

    /// The work of a request.
    ///
    /// @param request its statements, in order
    /// @param caller in whose name
    /// @return without those that are empty
    public static Work of(List<Statement> request, Caller caller) {
        var statements = new ArrayList<Statement>(request.size());
        var bytes = 0L;
        var alone = false;
        for (var statement : request) {
            var sql = statement.sql();
            if (sql.isEmpty()) continue;
            statements.add(statement);
            bytes += STATEMENT_BYTES + 2L * sql.length();
            for (var parameter : statement.parameters()) bytes += bytes(parameter);
            alone |= opens(sql);
        }
        return new Work(statements, bytes, alone, caller, Optional.empty());
    }

    /// The same work under its client's key, for which it is a request of its own.
    ///
    /// @param given the key
    /// @return a changed copy
    public Work with(IdempotencyKey given) {
        return new Work(statements, bytes, true, caller, Optional.of(given));
    }

    private static long bytes(Parameter parameter) {
        return PARAMETER_BYTES
                + switch (parameter.value()) {
                    case Value.Text(var text) -> 2L * text.length();
                    case Value.Blob(var blob) -> blob.size();
                    case Value.Null _, Value.Int _, Value.Real _ -> 0;
                };
    }

    // asked of every queued write: a regular expression took 7 % of the leader's processor time for them
    private static boolean opens(String sql) {
        for (var at = 0; at < sql.length(); at++) {
            var found = switch (sql.charAt(at)) {
                case 'b', 'B' -> isWord("BEGIN", sql, at);
                case 's', 'S' -> isWord("SAVEPOINT", sql, at);
                default -> false;
            };
            if (found) return true;
        }
        return false;
    }

    private static boolean isWord(String word, String sql, int at) {
        var end = at + word.length();
        return sql.regionMatches(true, at, word, 0, word.length())
                && (at == 0 || !isNamePart(sql.charAt(at - 1)))
                && (end == sql.length() || !isNamePart(sql.charAt(end)));
    }

    private static boolean isNamePart(char letter) {
        return letter == '_' || Character.isLetterOrDigit(letter);
    }
}
