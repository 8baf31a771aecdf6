// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.rqlite.api.StatementResult.Failed;

/// The extensions of a connection.
///
/// @param all in the order in which they are loaded
/// @param allowed see `-extensions-allow`
/// @param unknown whether the schema may need others
record ActiveExtensions(List<Extension> all, List<String> allowed, boolean unknown) {
    static final ActiveExtensions NONE = new ActiveExtensions(List.of(), List.of(), false);

    static final Failed REPLACES_LIKE = new Failed(
            ResultCodes.ERROR,
            "PRAGMA case_sensitive_like is not supported while an extension replaces LIKE: use GLOB or instr()");

    private static final Set<String> SAFE_MODULES = Set.of("vec0", "vec_each", "generate_series");
    private static final String FALSELY_DETERMINISTIC = "vec_debug"; // it tells how the file was built

    /// Opens a connection that has all that the extensions define.
    SqliteConnection forReading(Supplier<LowLevelSqlite> opening) {
        return open(opening, (_, _) -> {});
    }

    /// Opens a connection that has only what is the same on every node (E2).
    SqliteConnection forWriting(Supplier<LowLevelSqlite> opening) {
        return open(opening, (connection, handle) -> {
            for (var function : functions()) {
                var name = function.name();
                if (allowed.contains(name) || (function.deterministic() && !name.equals(FALSELY_DETERMINISTIC)))
                    continue;
                connection.replace(function, _ -> {
                    throw refusal(name + "()", name);
                });
            }
            unsafeModules().forEach(module -> routines().dropModule(handle, module));
        });
    }

    private SqliteConnection open(
            Supplier<LowLevelSqlite> opening, java.util.function.ObjLongConsumer<LowLevelSqlite> finish) {
        var handle = new AtomicLong();
        var connection = all.isEmpty() ? opening.get() : routines().open(opening, handle);
        try {
            if (unknown) connection.run("PRAGMA writable_schema = ON");
            for (var extension : all) routines().initialize(handle.get(), extension.entryPoint());
            connection.extensions(this);
            finish.accept(connection, handle.get());
            // Time and mathematics are never an extension's, and that must hold before the schema is first read.
            if (functions().stream().anyMatch(function -> TimeFunctions.covers(function.name())))
                connection.onClose(TimeFunctions.restore(connection)::close);
            if (!all.isEmpty()) MathFunctions.install(connection);
            return connection;
        } catch (RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    private NativeRoutines routines() {
        return all.getFirst().routines();
    }

    List<String> names() {
        return all.stream().map(Extension::name).toList();
    }

    /// Their functions; of two with the same name and arguments, the one that was loaded later.
    List<Extension.Signature> functions() {
        var functions = new TreeMap<String, Extension.Signature>();
        for (var extension : all)
            for (var function : extension.functions())
                functions.put(function.name() + "/" + function.arguments(), function);
        return List.copyOf(functions.values());
    }

    boolean replaceLike() {
        return all.stream().flatMap(Extension::words).anyMatch("like"::equals);
    }

    /// Says why a module is missing, if it was dropped.
    SqliteException explain(SqliteException error) {
        return unsafeModules()
                .filter(module -> String.valueOf(error.getMessage())
                        .matches("(?i)no such (module|table): (main\\.)?" + Pattern.quote(module)))
                .findFirst()
                .map(module -> refusal(error.getMessage() + ": it", module))
                .orElse(error);
    }

    private Stream<String> unsafeModules() {
        return all.stream()
                .flatMap(extension -> extension.modules().stream())
                .filter(module -> !SAFE_MODULES.contains(module) && !allowed.contains(module));
    }

    private static SqliteException refusal(String subject, String name) {
        return new SqliteException(
                ResultCodes.ERROR,
                subject + " is not supported in writes or at level strong, because it may differ from node to node:"
                        + " query it at another level and pass the result as a parameter, or, if it never differs,"
                        + " start all nodes with -extensions-allow=" + name);
    }
}
