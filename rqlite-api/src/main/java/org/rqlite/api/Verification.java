// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Compares the databases of a cluster's nodes. Any thread may call.
public interface Verification {
    /// Begins a round, at the leader wherever that is, unless one is under way, and waits for its end.
    ///
    /// @param timeout longest wait; the round goes on after it
    /// @return how it stands then
    /// @throws DatabaseException if no leader could begin one; the message says why
    Report verify(Duration timeout);

    /// The last round, also one that is under way, as the leader knows it.
    ///
    /// @return empty if no running node knows of one
    /// @throws DatabaseException if no leader could be asked
    Optional<Report> last();

    /// What a round has found so far.
    ///
    /// @param state whether it has ended, and how
    /// @param began when
    /// @param took until its end, or until now
    /// @param rows compared
    /// @param bytes of values compared
    /// @param silent nodes that could not be compared, or not everywhere
    /// @param differences what is not the same everywhere; at most a hundred
    /// @param damaged nodes that have found their database file damaged
    record Report(
            State state,
            Instant began,
            Duration took,
            long rows,
            long bytes,
            List<String> silent,
            List<Difference> differences,
            List<String> damaged) {
        /// Copies the lists.
        public Report {
            silent = List.copyOf(silent);
            differences = List.copyOf(differences);
            damaged = List.copyOf(damaged);
        }

        /// Creates a report without damaged nodes.
        ///
        /// @param state whether it has ended, and how
        /// @param began when
        /// @param took until its end, or until now
        /// @param rows compared
        /// @param bytes of values compared
        /// @param silent nodes that could not be compared, or not everywhere
        /// @param differences what is not the same everywhere
        public Report(
                State state,
                Instant began,
                Duration took,
                long rows,
                long bytes,
                List<String> silent,
                List<Difference> differences) {
            this(state, began, took, rows, bytes, silent, differences, List.of());
        }

        /// The same report with another state.
        ///
        /// @param other the state
        /// @return a copy
        public Report with(State other) {
            return new Report(other, began, took, rows, bytes, silent, differences, damaged);
        }

        /// The same as `/debug/verify` and `/status` show it.
        ///
        /// @return facts for JSON
        public Diagnostic.Section section() {
            var facts = new LinkedHashMap<String, Diagnostic>();
            facts.put("state", Diagnostic.of(state.name().toLowerCase(Locale.ROOT)));
            facts.put("began", Diagnostic.of(began.toString()));
            facts.put("seconds", Diagnostic.of(took.toSeconds()));
            facts.put("rows", Diagnostic.of(rows));
            facts.put("bytes", Diagnostic.of(bytes));
            facts.put("silent", texts(silent));
            facts.put("damaged", texts(damaged));
            facts.put(
                    "differences",
                    new Diagnostic.Items(
                            differences.stream().map(Difference::section).toList()));
            return Diagnostic.section(facts);
        }

        private static Diagnostic texts(List<String> texts) {
            return new Diagnostic.Items(texts.stream().map(Diagnostic::of).toList());
        }
    }

    /// How a round stands.
    enum State {
        /// It is under way.
        RUNNING,
        /// Every member has answered, and all hold the same.
        EQUAL,
        /// Some nodes differ from the majority: they exit, and fetch the database of another.
        DIFFERENT,
        /// Nodes differ, and no majority says what is right: a person has to.
        UNDECIDED,
        /// It did not get to its end, because the leader changed or the log took too long.
        BROKEN_OFF,
        /// The nodes that answered hold the same, but some members did not answer.
        INCOMPLETE,
        /// The database file of a node is damaged: the node exits, and repairs it at its next start.
        DAMAGED
    }

    /// Rows of a table that nodes hold differently.
    ///
    /// @param table its name; empty for the schema
    /// @param after key of the row before them; empty if they begin the table
    /// @param last their last key; empty if they end the table
    /// @param nodes that differ from the majority, or from the leader if there is none
    record Difference(String table, String after, String last, List<String> nodes) {
        /// Copies `nodes`.
        public Difference {
            nodes = List.copyOf(nodes);
        }

        private Diagnostic section() {
            var facts = new LinkedHashMap<String, Diagnostic>();
            facts.put("table", Diagnostic.of(table.isEmpty() ? "sqlite_schema" : table));
            facts.put("after", Diagnostic.of(after));
            facts.put("last", Diagnostic.of(last));
            facts.put("nodes", Report.texts(nodes));
            return Diagnostic.section(facts);
        }
    }
}
