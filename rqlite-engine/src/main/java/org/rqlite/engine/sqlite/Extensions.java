// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.rqlite.api.Halt;
import org.rqlite.engine.log.ExtensionSet;

/// The SQLite extensions that a node has, and those among them that new connections to one database get (E1).
public final class Extensions {
    /// A node without extensions.
    public static final Extensions NONE = new Extensions(List.of(), ActiveExtensions.NONE);

    /// For a checkpoint of a file whose extensions are not known: what SQLite cannot read of the schema is
    /// ignored.
    public static final Extensions UNKNOWN =
            new Extensions(List.of(), new ActiveExtensions(List.of(), List.of(), true));

    private final List<Extension> installed; // in the order of their names
    private volatile ActiveExtensions active; // written while the engine has no connection

    private Extensions(List<Extension> installed, ActiveExtensions active) {
        this.installed = installed;
        this.active = active;
    }

    /// Loads libraries for the life of the process. All are in force until [#use] says otherwise.
    ///
    /// @param files may be deleted afterwards
    /// @throws IOException if one is no usable extension; the message names it
    public static Extensions load(List<Path> files) throws IOException {
        if (files.isEmpty()) return NONE;
        var plain = functionsOfNewConnections();
        var found = Optional.<NativeRoutines>empty();
        for (var file : files) if (found.isEmpty()) found = with(file, NativeRoutines::findBy);
        var installed = new TreeMap<String, Extension>();
        for (var file : files) {
            var _ = with(file, NativeRoutines::entryPoint);
            var routines = found.orElseThrow(
                    () -> refusal(
                            file,
                            "no extension exports the variable sqlite3_api: build one without -fvisibility=hidden, or add one that has it"));
            var extension = with(file, library -> Extension.probe(library, routines));
            if (installed.put(extension.name(), extension) != null)
                throw refusal(file, "another file has the name " + extension.name() + ": remove one of them");
            if (functionsOfNewConnections() != plain)
                throw refusal(
                        file,
                        "it or another one adds itself to all connections: build it without sqlite3_auto_extension");
        }
        var all = List.copyOf(installed.values());
        return new Extensions(all, new ActiveExtensions(all, List.of(), false));
    }

    private static int functionsOfNewConnections() {
        try (var connection = LowLevelSqlite.inMemory()) {
            return Extension.ownFunctions(connection).size();
        }
    }

    private static <T> T with(Path file, java.util.function.Function<Path, T> work) throws IOException {
        try {
            return work.apply(file);
        } catch (SqliteException e) {
            throw refusal(file, String.valueOf(e.getMessage()));
        }
    }

    private static IOException refusal(Path file, String why) {
        return new IOException("cannot load the SQLite extension " + file.getFileName() + ": " + why);
    }

    /// The name of the extension in a file, which is the same on all platforms.
    public static String name(String file) {
        return file.replaceFirst("\\.(so|dylib|dll)$", "");
    }

    /// All that the node has, as an [ExtensionSet] names them.
    public List<String> installed() {
        return installed.stream().map(Extension::id).toList();
    }

    /// The names of their files.
    public List<String> files() {
        return installed.stream().map(Extension::file).toList();
    }

    /// Whether any of them defines something of this name.
    public boolean defines(String word) {
        return installed.stream().flatMap(Extension::words).anyMatch(word::equals);
    }

    /// The same files for another database, with another set in force.
    ///
    /// @throws BrokenDatabaseException if the node lacks one
    public Extensions with(ExtensionSet set) {
        var lack = ExtensionSet.lack(set.extensions(), installed());
        if (lack.isPresent()) throw new BrokenDatabaseException(Halt.Reason.VERSION, "this node " + lack.get());
        var chosen = installed.stream()
                .filter(one -> set.extensions().contains(one.id()))
                .toList();
        return new Extensions(installed, new ActiveExtensions(chosen, set.allowed(), false));
    }

    /// Puts a set in force, within a [SqliteEngine.Swap].
    ///
    /// @throws BrokenDatabaseException if the node lacks one
    public void use(ExtensionSet set) {
        var next = with(set).active;
        if (!installed.isEmpty()) active = next; // the constants are shared
    }

    ActiveExtensions active() {
        return active;
    }
}
