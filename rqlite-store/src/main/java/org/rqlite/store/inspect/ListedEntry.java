// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.inspect;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.rqlite.store.LogPosition;
import org.rqlite.store.apply.StatementText;

/// One entry of a node's log, without the values of parameters.
///
/// @param index counted from 1
/// @param term in which a leader appended it
/// @param kind one word, such as `requests` or `piece`
/// @param description printable; empty for an entry with requests
/// @param requests that applying the entry executes; those of a large entry belong to its last piece
public record ListedEntry(long index, long term, String kind, String description, List<Request> requests) {
    /// Copies `requests`.
    public ListedEntry {
        requests = List.copyOf(requests);
    }

    /// One client's request.
    ///
    /// @param position in the log
    /// @param time by the leader's clock
    /// @param kind the client's verb
    /// @param transaction whether the client asked for one transaction around all statements
    /// @param statements as the client sent them, so not printable
    public record Request(
            LogPosition position,
            Instant time,
            org.rqlite.api.Request.Kind kind,
            boolean transaction,
            List<String> statements) {
        private static final int STATEMENTS_MAX = 5;

        /// Copies `statements`.
        public Request {
            statements = List.copyOf(statements);
        }

        /// The kind as one word.
        ///
        /// @return for example `execute`, or `execute+tx` for a transaction
        public String kindText() {
            return kind.name().toLowerCase(Locale.ROOT) + (transaction ? "+tx" : "");
        }

        /// The beginnings of the first statements.
        ///
        /// @return one printable line
        public String summary() {
            var text = text(STATEMENTS_MAX, StatementText.LENGTH_MAX);
            var more = statements.size() - STATEMENTS_MAX;
            return more > 0 ? text + "; ... and " + more + " more" : text;
        }

        /// All statements in full.
        ///
        /// @return one printable line
        public String fullText() {
            return text(Integer.MAX_VALUE, Integer.MAX_VALUE);
        }

        private String text(int countMax, int lengthMax) {
            var shown = statements.stream().limit(countMax).map(sql -> StatementText.shown(sql, lengthMax));
            return String.join("; ", shown.toList());
        }
    }
}
