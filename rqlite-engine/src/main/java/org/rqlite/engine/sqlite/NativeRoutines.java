// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The routines of SQLite that its driver does not offer, reached through the table that SQLite hands to
/// extensions.
///
/// The driver has only SQL's `load_extension()`, under which no function can be replaced. A node without
/// extensions never initializes this class.
///
/// @param table its address
@SuppressWarnings("restricted") // calling C is its purpose
record NativeRoutines(long table) {
    // places in sqlite3_api_routines of sqlite3ext.h, which only ever grows at its end
    private static final int CREATE_MODULE = 47;
    private static final int FREE = 58;
    private static final int SET_AUTHORIZER = 91;
    private static final int AUTO_EXTENSION = 192;

    private static final String VARIABLE = "sqlite3_api";
    private static final int NOT_AUTHORIZED = 23; // sqlean's define ends so, and must not keep its archive from loading
    private static final int LOADED_PERMANENTLY = 256;
    private static final int SELECT = 21; // actions that an authorizer is asked about
    private static final int FUNCTION = 31;

    private static final FunctionDescriptor ENTRY = FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, ADDRESS);
    private static final MethodHandle OF_ONE = down(FunctionDescriptor.of(JAVA_INT, ADDRESS));
    private static final MethodHandle OF_THREE = down(ENTRY);
    private static final MethodHandle OF_FOUR = down(ENTRY.appendArgumentLayouts(ADDRESS));
    private static final MethodHandle WITHOUT_RESULT = down(FunctionDescriptor.ofVoid(ADDRESS));
    private static final MemorySegment OPENED = up("opened", ENTRY);
    private static final MemorySegment AUTHORIZE =
            up("authorize", ENTRY.insertArgumentLayouts(1, JAVA_INT, ADDRESS, ADDRESS));
    private static final ScopedValue<AtomicLong> OPENING = ScopedValue.newInstance();

    /// Loads a file by SQL, to see the table in its variable `sqlite3_api`. The file is unloaded again, because
    /// SQLite makes its symbols global, where they would take the place of those of other extensions.
    ///
    /// @return empty if the file has no such variable
    static synchronized Optional<NativeRoutines> findBy(Path file) {
        try (var arena = Arena.ofConfined()) {
            var variable = library(file, arena).find(VARIABLE);
            if (variable.isEmpty()) return Optional.empty();
            return in(variable.get()).or(() -> {
                var _ = LowLevelSqlite.loadBySql(file); // one that replaces a function fails, but has the table by then
                return in(variable.get()).or(() -> globalVariable(arena).flatMap(NativeRoutines::in));
            });
        }
    }

    private static Optional<NativeRoutines> in(MemorySegment variable) {
        var table = variable.reinterpret(ADDRESS.byteSize()).get(ADDRESS, 0).address();
        return table == 0 ? Optional.empty() : Optional.of(new NativeRoutines(table));
    }

    /// That of an earlier library that could not be unloaded, which later ones use in the place of their own.
    private static Optional<MemorySegment> globalVariable(Arena arena) {
        var shape = down(FunctionDescriptor.of(ADDRESS, ADDRESS, ADDRESS));
        return Linker.nativeLinker()
                .defaultLookup()
                .find("dlsym")
                .map(dlsym -> (MemorySegment) invoke(shape, dlsym, MemorySegment.NULL, arena.allocateFrom(VARIABLE)))
                .filter(found -> found.address() != 0);
    }

    /// Loads a library for the life of the process, and finds its entry point by SQLite's rules.
    static long entryPoint(Path file) {
        var library = library(file, Arena.global());
        var stem = String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT).replaceAll("^lib|\\..*", "");
        var names = Stream.of("extension", stem.replaceAll("[^a-z]", ""), stem.replaceAll("[^a-z0-9]", ""))
                .map(name -> "sqlite3_" + name + "_init")
                .distinct()
                .toList();
        return names.stream()
                .flatMap(name -> library.find(name).stream())
                .findFirst()
                .orElseThrow(() -> new SqliteException(
                        ResultCodes.ERROR,
                        "it has no function " + String.join(" or ", names)
                                + ": give the file the name that its makers gave it"))
                .address();
    }

    private static SymbolLookup library(Path file, Arena arena) {
        try {
            return SymbolLookup.libraryLookup(file, arena);
        } catch (IllegalArgumentException _) { // which does not tell why
            throw new SqliteException(
                    ResultCodes.ERROR,
                    "it must be a shared library for this platform, the libraries that ldd lists for it must be"
                            + " installed, and " + file.getParent() + " must not be mounted noexec");
        }
    }

    /// Opens a connection, and learns its `sqlite3*`.
    <T> T open(Supplier<T> opening, AtomicLong handle) {
        var _ = call(OF_ONE, routine(AUTO_EXTENSION), OPENED); // SQLite registers it only once
        var opened = ScopedValue.where(OPENING, handle).call(opening::get);
        if (handle.get() == 0) throw new IllegalStateException("SQLite did not report a new connection");
        return opened;
    }

    /// Runs an entry point. It can neither read nor write a table, so it defines the same at any time (E2).
    void initialize(long handle, long entryPoint) {
        var db = MemorySegment.ofAddress(handle);
        var _ = call(OF_THREE, routine(SET_AUTHORIZER), db, AUTHORIZE, MemorySegment.NULL);
        try (var arena = Arena.ofConfined()) {
            var error = arena.allocate(ADDRESS);
            var code = call(OF_THREE, MemorySegment.ofAddress(entryPoint), db, error, MemorySegment.ofAddress(table));
            if (code == 0 || code == LOADED_PERMANENTLY || code == NOT_AUTHORIZED) return;
            var text = error.get(ADDRESS, 0);
            var said = text.address() == 0
                    ? ""
                    : ": " + text.reinterpret(Integer.MAX_VALUE).getString(0);
            var _ = call(WITHOUT_RESULT, routine(FREE), text);
            // whatever its code, the trouble is this node's alone
            throw new SqliteException(
                    ResultCodes.IO_ERROR, "the entry point of an extension failed with code " + code + said);
        } finally {
            var _ = call(OF_THREE, routine(SET_AUTHORIZER), db, MemorySegment.NULL, MemorySegment.NULL);
        }
    }

    void dropModule(long handle, String name) {
        try (var arena = Arena.ofConfined()) {
            var db = MemorySegment.ofAddress(handle);
            var code = call(
                    OF_FOUR,
                    routine(CREATE_MODULE),
                    db,
                    arena.allocateFrom(name),
                    MemorySegment.NULL,
                    MemorySegment.NULL);
            if (code != 0) throw new SqliteException(code, "the module " + name + " cannot be dropped");
        }
    }

    /// Called by SQLite for each new connection of the process.
    static int opened(MemorySegment db, MemorySegment error, MemorySegment table) {
        if (OPENING.isBound()) OPENING.get().set(db.address());
        return 0;
    }

    /// Called by SQLite. A tokenizer needs `SELECT fts5(?)` to register itself.
    static int authorize(
            MemorySegment unused,
            int action,
            MemorySegment first,
            MemorySegment second,
            MemorySegment schema,
            MemorySegment trigger) {
        return action == SELECT || action == FUNCTION ? 0 : 1;
    }

    private MemorySegment routine(int place) {
        return MemorySegment.ofAddress(table)
                .reinterpret((place + 1) * ADDRESS.byteSize())
                .getAtIndex(ADDRESS, place);
    }

    private static int call(MethodHandle shape, Object... routineAndArguments) {
        return invoke(shape, routineAndArguments) instanceof Integer code ? code : 0;
    }

    private static @Nullable Object invoke(MethodHandle shape, Object... routineAndArguments) {
        try {
            return shape.invokeWithArguments(routineAndArguments);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("C throws nothing", e);
        }
    }

    private static MethodHandle down(FunctionDescriptor shape) {
        return Linker.nativeLinker().downcallHandle(shape);
    }

    private static MemorySegment up(String method, FunctionDescriptor shape) {
        try {
            var target = MethodHandles.lookup().findStatic(NativeRoutines.class, method, shape.toMethodType());
            return Linker.nativeLinker().upcallStub(target, shape, Arena.global());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("no method " + method, e);
        }
    }
}
