// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/// One extension in this process, with what it defines.
///
/// @param file its name, without a directory
/// @param hash of what it defines, and of the version that it reports
/// @param entryPoint an address that is valid for the life of the process
record Extension(
        String file,
        String hash,
        NativeRoutines routines,
        long entryPoint,
        List<Signature> functions,
        List<String> modules,
        List<String> collations) {
    private static final int DETERMINISTIC = 0x800;
    private static final int DIRECT_ONLY = 0x80000;
    private static final Set<String> NEEDED = Set.of("changes", "count", "last_insert_rowid", "quote");

    /// A function.
    ///
    /// @param arguments -1 for any number
    /// @param direct whether SQLite refuses it in the definition of a table, as it does an aggregate
    record Signature(String name, int arguments, boolean deterministic, boolean direct) {}

    /// Loads a file, and looks at what it adds to an empty database.
    static Extension probe(Path file, NativeRoutines routines) {
        var entryPoint = NativeRoutines.entryPoint(file);
        var handle = new AtomicLong();
        try (var scratch = routines.open(LowLevelSqlite::inMemory, handle)) {
            // other flags than an extension gives, so that it shows when one replaces a function of the driver
            for (var row : ownFunctions(scratch))
                scratch.replace(new Signature(row.getFirst(), signature(row).arguments(), true, true), _ -> {});
            var before = ownFunctions(scratch);
            var modulesBefore = names(scratch, "module_list", List.of());
            var collationsBefore = names(scratch, "collation_list", List.of());
            routines.initialize(handle.get(), entryPoint);
            var functions = ownFunctions(scratch).stream()
                    .filter(row -> !before.contains(row))
                    .map(Extension::signature)
                    .distinct()
                    .toList();
            var modules = names(scratch, "module_list", modulesBefore);
            var collations = new ArrayList<>(names(scratch, "collation_list", collationsBefore));
            if (!SavedTable.rows(scratch, "SELECT 1 WHERE 'Ä' = 'ä' COLLATE NOCASE")
                    .isEmpty()) collations.add("nocase");
            var lines = functions.stream()
                    .map(function -> line(scratch, function))
                    .sorted()
                    .toList();
            var hash = ContentRead.sha256()
                    .digest(List.of(lines, modules, collations).toString().getBytes(UTF_8));
            return new Extension(
                    String.valueOf(file.getFileName()),
                    HexFormat.of().formatHex(hash, 0, 6),
                    routines,
                    entryPoint,
                    functions,
                    modules,
                    List.copyOf(collations));
        }
    }

    String name() {
        return Extensions.name(file);
    }

    /// As the replicated set names it.
    String id() {
        return name() + "@" + hash;
    }

    /// The names of its functions, modules and collations.
    Stream<String> words() {
        return Stream.of(functions.stream().map(Signature::name).toList(), modules, collations)
                .flatMap(List::stream);
    }

    /// What the hash takes of a function; this may never change. The version counts because sqlite-vec writes it
    /// into each new table.
    private static String line(SqliteConnection scratch, Signature function) {
        var name = function.name();
        if (NEEDED.contains(name))
            throw new SqliteException(
                    ResultCodes.ERROR,
                    "it replaces " + name + "(), which the node needs: build it without that function");
        var tellsVersion = name.matches("\\w+_version") && function.arguments() == 0 && function.deterministic();
        return name + "/" + function.arguments() + "/" + function.deterministic() + "/" + function.direct()
                + (tellsVersion ? SavedTable.rows(scratch, "SELECT " + SqlDump.quoted(name) + "()") : "");
    }

    /// Rows of name, builtin, type, encoding, arguments and flags, for the functions that were added to a
    /// connection.
    static List<List<String>> ownFunctions(SqliteConnection connection) {
        return SavedTable.rows(connection, "PRAGMA function_list").stream()
                .filter(row -> row.get(1).equals("0"))
                .toList();
    }

    private static Signature signature(List<String> row) {
        var flags = Integer.parseInt(row.get(5));
        return new Signature(
                row.getFirst(),
                Integer.parseInt(row.get(4)),
                (flags & DETERMINISTIC) != 0,
                (flags & DIRECT_ONLY) != 0 || !row.get(2).equals("s"));
    }

    private static List<String> names(SqliteConnection scratch, String pragma, List<String> except) {
        return SavedTable.rows(scratch, "PRAGMA " + pragma).stream()
                .map(row -> row.getLast().toLowerCase(Locale.ROOT))
                .filter(name -> !except.contains(name))
                .sorted()
                .toList();
    }
}
