// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sql;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Finds the names of *local tables* in SQL text. SQLite fills such a table from the connection or the file of one
/// node, so its rows differ from node to node.
public final class LocalNames {
    /// The table, and the module, that show how a node has stored its database.
    public static final String PAGES = "dbstat";

    private static final String FUNCTION = "pragma_";
    // not table_list: the order of its rows depends on which tables the connection has seen come and go
    private static final Set<String> SAME_EVERYWHERE = Set.of(
            "application_id",
            "encoding",
            "foreign_key_list",
            "foreign_keys",
            "index_info",
            "index_list",
            "index_xinfo",
            "recursive_triggers",
            "table_info",
            "table_xinfo",
            "user_version");

    private LocalNames() {}

    /// The names of local tables that occur in a text, whatever they stand for there.
    ///
    /// @return in lower case, sorted
    public static Set<String> in(String sql) {
        var names = new TreeSet<String>();
        for (var token : tokens(sql)) {
            if (!token.isName()) continue;
            var name = token.name().toLowerCase(Locale.ROOT);
            if (name.equals(PAGES) || isPragmaFunction(name)) names.add(name);
        }
        return names;
    }

    /// Whether a `CREATE VIRTUAL TABLE` uses the module `dbstat`.
    public static boolean showsPages(String definition) {
        var tokens = tokens(definition);
        for (var i = 0; i + 1 < tokens.size(); i++) {
            if (tokens.get(i).is("USING")) return tokens.get(i + 1).name().equalsIgnoreCase(PAGES);
        }
        return false;
    }

    /// The table from which a full-text table reads its content.
    ///
    /// @param definition a `CREATE VIRTUAL TABLE`
    public static Optional<String> content(String definition) {
        var tokens = tokens(definition);
        var table = Optional.<String>empty();
        for (var i = 0; i + 2 < tokens.size(); i++) {
            var option = tokens.get(i).name().toLowerCase(Locale.ROOT);
            // FTS5 accepts any abbreviation of an option, and FTS4 takes the last of several
            if ("content".startsWith(option) && tokens.get(i + 1).isSign('='))
                table = Optional.of(tokens.get(i + 2).name());
        }
        return table;
    }

    /// @param name in lower case
    static boolean isPragmaFunction(String name) {
        if (!name.startsWith(FUNCTION)) return false;
        var pragma = name.substring(FUNCTION.length());
        return PragmaRules.isKnown(pragma) && !SAME_EVERYWHERE.contains(pragma);
    }

    private static TokenList tokens(String sql) {
        var tokens = new TokenList(sql);
        var tokenizer = new Tokenizer(sql);
        while (tokenizer.advance()) tokens.add(tokenizer);
        return tokens;
    }
}
