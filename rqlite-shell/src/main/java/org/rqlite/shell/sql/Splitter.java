// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Cuts lines into statements, where `sqlite3_complete` would: at a semicolon, and in a trigger at `; END;`.
public final class Splitter {
    private static final Set<String> BEFORE_TRIGGER = Set.of("EXPLAIN", "QUERY", "PLAN", "CREATE", "TEMP", "TEMPORARY");

    private final StringBuilder text = new StringBuilder();
    private int position; // the text before it has been read
    private State state = State.BETWEEN;

    private enum State {
        BETWEEN,
        OPENING,
        PLAIN,
        TRIGGER,
        TRIGGER_SEMICOLON,
        TRIGGER_END
    }

    /// The statements of a whole text, of which the last needs no semicolon.
    public static List<String> split(String sql) {
        var splitter = new Splitter();
        var statements = new ArrayList<>(splitter.add(sql));
        splitter.rest().ifPresent(statements::add);
        return statements;
    }

    /// Takes a line, and returns the statements that it completes, without their semicolons.
    public List<String> add(String line) {
        text.append(line).append('\n');
        var statements = new ArrayList<String>();
        int start = 0;
        while (position < text.length()) {
            var token = Token.at(text, position);
            if (!token.closed()) break;
            var before = state;
            if (token.isSignificant()) state = after(token);
            position = token.end();
            if (state != State.BETWEEN) continue;
            if (before != State.BETWEEN) statements.add(text.substring(start, token.start()));
            start = position;
        }
        text.delete(0, start);
        position -= start;
        return statements;
    }

    private State after(Token token) {
        var semicolon = token.kind() == Token.Kind.SEMICOLON;
        return switch (state) {
            case BETWEEN, OPENING -> {
                if (semicolon) yield State.BETWEEN;
                if (state == State.OPENING && token.word(text).equals("TRIGGER")) yield State.TRIGGER;
                yield BEFORE_TRIGGER.contains(token.word(text)) ? State.OPENING : State.PLAIN;
            }
            case PLAIN -> semicolon ? State.BETWEEN : State.PLAIN;
            case TRIGGER -> semicolon ? State.TRIGGER_SEMICOLON : State.TRIGGER;
            case TRIGGER_SEMICOLON -> {
                if (semicolon) yield state;
                yield token.word(text).equals("END") ? State.TRIGGER_END : State.TRIGGER;
            }
            case TRIGGER_END -> semicolon ? State.BETWEEN : State.TRIGGER;
        };
    }

    /// Whether no statement or comment is unfinished.
    public boolean isEmpty() {
        return text.isEmpty();
    }

    public Optional<String> rest() {
        return isEmpty() ? Optional.empty() : Optional.of(text.toString().strip());
    }
}
