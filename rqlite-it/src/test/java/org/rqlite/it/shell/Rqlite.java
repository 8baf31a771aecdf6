// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.rqlite.it.TestNode;
import org.rqlite.it.cluster.Locks;
import org.rqlite.testkit.Eventually;

/// The shell of a distribution, as a script calls it.
///
/// @param home also its working directory
/// @param command the launcher, and the flags of every call
record Rqlite(Path home, List<String> command, Map<String, String> variables) {
    static final String ENDLESS =
            "WITH RECURSIVE c(x) AS (VALUES(1) UNION ALL SELECT x + 1 FROM c) SELECT count(*) FROM c";

    record Ended(int status, String out, String err) {}

    /// A node that wants HTTPS, a certificate and a password.
    ///
    /// @param anonymous has the certificates
    record Locked(TestNode node, Rqlite anonymous) {
        static Locked start(Path folder, String... flags) throws IOException {
            var locks = Locks.make(folder);
            var client = locks.ca().issue("client", "extendedKeyUsage=clientAuth");
            var node = new TestNode(folder.resolve("data"));
            node.flags(Locks.all(
                    List.of("-auth", locks.users().toString(), "-http-verify-client"), locks.https(), List.of(flags)));
            node.launch().awaitLog("connect using the command-line tool");
            var shell = at(folder, "https://" + node.api())
                    .with(
                            "-c",
                            locks.ca().own().certificate().toString(),
                            "-d",
                            client.certificate().toString(),
                            "-k",
                            client.key().toString());
            var locked = new Locked(node, shell);
            Eventually.passes(TestNode.READY_MAX, () -> locked.as("admin").ok(".ready"));
            return locked;
        }

        Rqlite as(String user) {
            return anonymous.with("-u", user).withVariable("RQLITE_PASSWORD", Locks.PASSWORD);
        }
    }

    static Rqlite at(Path home, String address) {
        return new Rqlite(
                home, List.of(TestNode.launcher().resolveSibling("rqlite").toString()), Map.of("RQLITE_HOST", address));
    }

    /// A query with this many rows.
    static String numbers(int count) {
        return "WITH RECURSIVE c(x) AS (VALUES(1) UNION ALL SELECT x + 1 FROM c LIMIT " + count
                + ") SELECT x, 'row ' || x AS y FROM c";
    }

    Rqlite with(String... arguments) {
        return new Rqlite(home, Locks.all(command, List.of(arguments)), variables);
    }

    Rqlite withVariable(String name, String value) {
        var more = new HashMap<>(variables);
        more.put(name, value);
        return new Rqlite(home, command, more);
    }

    /// The same behind another program.
    Rqlite under(String... program) {
        return new Rqlite(home, Locks.all(List.of(program), command), variables);
    }

    ProcessBuilder builder() {
        var builder = new ProcessBuilder(command).directory(home.toFile());
        builder.environment().keySet().retainAll(Set.of("PATH"));
        builder.environment()
                .putAll(Map.of(
                        "HOME",
                        home.toString(),
                        "LANG",
                        "C.UTF-8",
                        "TERM",
                        "xterm",
                        "JAVA_HOME",
                        System.getProperty("java.home")));
        builder.environment().putAll(variables);
        return builder;
    }

    Ended run(String... arguments) {
        return with(arguments).pipe("");
    }

    /// Standard output in the mode csv, of a run that must succeed.
    String ok(String... arguments) {
        var ended = with("-m", "csv").run(arguments);
        assertThat(ended.status()).as("%s", ended).isZero();
        return ended.out();
    }

    Ended pipe(String input) {
        try {
            var err = Files.createTempFile(home, "err", "");
            var process = builder().redirectError(err.toFile()).start();
            CompletableFuture.delayedExecutor(3, TimeUnit.MINUTES).execute(process::destroyForcibly);
            try (var in = process.outputWriter(UTF_8)) {
                in.write(input);
            }
            var out = process.inputReader(UTF_8).readAllAsString();
            return new Ended(process.onExit().join().exitValue(), out, Files.readString(err));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
