// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.testkit.Ports;
import org.rqlite.testkit.Prerequisites;

/// What the launched program answers to command lines that start no node: text on standard error, and exit code.
class CommandLineIT {
    private static final String LINE = "\\[[a-z-]+] \\d{4}/\\d\\d/\\d\\d \\d\\d:\\d\\d:\\d\\d .*";

    @TempDir
    Path temp;

    private record Ended(int code, String out, String error) {}

    @ParameterizedTest
    @ValueSource(strings = {"-version", "--version", "-version=true"})
    void tellsItsVersionAndEndsWithZero(String flag) throws Exception {
        var ended = run(flag);

        assertThat(ended.code).isZero();
        assertThat(ended.out).isEmpty();
        assertThat(ended.error)
                .matches(
                        "rqlited \\S+ linux \\S+ java25\\S* sqlite3\\.\\d+\\.\\d+ \\(commit \\w+, compiler javac\\)\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-h", "-help", "--help"})
    void showsHowItIsUsedAndEndsWithZero(String flag) throws Exception {
        var ended = run(flag);

        assertThat(ended.code).isZero();
        assertThat(ended.out).isEmpty();
        assertThat(ended.error).contains("Usage: rqlited [flags] <data directory>\n", "  -node-id string\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "-nonsense | flag provided but not defined: -nonsense",
                "-raft-snap x | invalid value \"x\" for flag -raft-snap: parse error",
                "-fk=perhaps | invalid boolean value \"perhaps\" for -fk: parse error",
                "-node-id | flag needs an argument: -node-id"
            })
    void aFlagThatCannotBeReadEndsWithTwo(String flags, String text) throws Exception {
        var ended = run(flags.split(" "));

        assertThat(ended.code).isEqualTo(2);
        assertThat(ended.error).startsWith(text + "\n").contains("Usage: rqlited");
        assertThat(ended.error.lines()).hasSizeLessThan(8);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "-fk | fatal: data directory path is required",
                "-raft-addr localhost:4001 data | fatal: HTTP and Raft addresses must differ",
                "data a b | arguments after data directory (data) are not accepted ([a b])",
                "-changes-keep=-1h data | fatal: -changes-keep must not be negative",
                "-disco-mode zeroconf data | fatal: disco mode must be one of consul-kv, etcd-kv, dns, or dns-srv",
                "-disco-mode etcd-kv -bootstrap-expect 3 data | fatal: bootstrapping not applicable when using etcd-kv"
            })
    void aCommandLineThatMakesNoSenseEndsWithOne(String flags, String text) throws Exception {
        var ended = run(flags.split(" "));

        assertThat(ended).isEqualTo(new Ended(1, "", text + "\n"));
    }

    @Test
    void noArgumentAtAllEndsWithOne() throws Exception {
        var ended = run();

        assertThat(ended.code).isEqualTo(1);
        assertThat(ended.error).startsWith("failed to parse command-line flags: missing required argument: DataPath\n");
    }

    @ParameterizedTest
    @CsvSource({"http-addr, failed to start HTTP server", "raft-addr, failed to open store"})
    void aPortInUseEndsWithOneAndALineThatNamesIt(String flag, String failed) throws Exception {
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var address = "127.0.0.1:" + taken.getLocalPort();

            assertThat(refusal("-" + flag, address))
                    .startsWith(failed + ": cannot listen on " + address + ", the address of -" + flag
                            + ": the port is in use: stop the program that listens there");
        }
    }

    @Test
    void anAddressOfAnotherMachineEndsWithOneAndTheFlagForIt() throws Exception {
        assertThat(refusal("-raft-addr", "192.0.2.7:4002"))
                .startsWith(
                        "failed to open store: cannot listen on 192.0.2.7:4002, the address of -raft-addr: this machine")
                .endsWith("set the address that others use with -raft-adv-addr");
    }

    @Test
    void aDataFolderOfAnotherUserEndsWithOneAndTheCommandThatGivesIt() throws Exception {
        Prerequisites.require(
                Files.getOwner(temp).getName().equals("root"), "the user cannot be changed: run the tests as root");
        Files.setPosixFilePermissions(temp, PosixFilePermissions.fromString("rwxr-xr-x"));
        var volume = Files.createDirectory(temp.resolve("volume"));

        assertThat(refusalOfUser4711(volume))
                .isEqualTo("failed to open store: %s cannot be written by user 4711: it belongs to root: run as root:"
                                .formatted(volume)
                        + " chown -R 4711 " + volume);
        var missing = volume.resolve("data");
        assertThat(refusalOfUser4711(missing))
                .startsWith("failed to create data directory " + missing + ": ")
                .endsWith("run as root: install -d -o 4711 " + missing);
    }

    private String refusalOfUser4711(Path data) throws IOException, InterruptedException {
        var command = "setpriv --reuid=4711 --regid=4711 --clear-groups " + TestNode.launcher() + " " + data;
        return refusal(Map.of(), List.of(command.split(" ")));
    }

    /// As under systemd, and in containers where the user's locale is not installed.
    @Test
    void aLocaleWithoutCharactersIsNoObstacle() throws Exception {
        // by a shell: this JVM may have such a locale, too
        var script = "d=$(printf 'b\\303\\274cher'); mkdir -p $d; : >$d/raft.db; exec $0 $d";
        for (var locale : List.of("C", "de_DE.not-installed")) {
            var told = refusal(
                    Map.of("LC_ALL", locale),
                    List.of("sh", "-c", script, TestNode.launcher().toString()));

            assertThat(told).startsWith("failed to open store: " + temp + "/bücher is a data directory of rqlite");
        }
    }

    /// What the log says last, of a node that must not start.
    private String refusal(String flag, String address) throws IOException, InterruptedException {
        var other = flag.equals("-http-addr") ? "-raft-addr" : "-http-addr";
        var free = other + "=127.0.0.1:" + Ports.free();
        var data = temp.resolve("data");
        var told = refusal(Map.of(), List.of(TestNode.launcher().toString(), free, flag, address, data.toString()));
        assertThat(data).doesNotExist();
        return told;
    }

    private String refusal(Map<String, String> environment, List<String> command)
            throws IOException, InterruptedException {
        var ended = run(environment, command);
        assertThat(ended.code).isEqualTo(1);
        assertThat(ended.error.lines())
                .allSatisfy(line -> assertThat(line).matches(LINE).doesNotContain("\tat "))
                .filteredOn(line -> line.contains("[ERROR]"))
                .hasSize(1);
        return ended.error.strip().replaceFirst("(?s).*\\[ERROR] ", "");
    }

    @Test
    void raftsTimesThatContradictEachOtherEndWithOne() throws Exception {
        var ended = run("-raft-heartbeat-timeout", "2s", temp.resolve("data").toString());

        assertThat(ended.code).isEqualTo(1);
        assertThat(ended.error)
                .endsWith("failed to open store: creating the raft system failed: ElectionTimeout (1s) must be equal"
                        + " or greater than Heartbeat Timeout (2s)\n");
    }

    @Test
    void everyLineOfANodesLifeHasTheFormOfTheLog() {
        try (var node = new TestNode(temp.resolve("data"), "-on-disk", "-raft-no-freelist-sync").start()) {
            assertThat(Path.of("/tmp", "hsperfdata_" + System.getProperty("user.name"), "" + node.pid()))
                    .as("over which containers that share /tmp quarrel")
                    .doesNotExist();
            assertThat(node.terminate()).isZero();

            assertThat(node.logWithCommandLines().lines())
                    .allSatisfy(line -> assertThat(line).matches(LINE));
            assertThat(node.logWithCommandLines().lines().map(line -> line.replaceFirst("] \\S+ \\S+ ", "] ")))
                    .anyMatch(line -> line.startsWith("[rqlited] rqlited starting, version "))
                    .anyMatch(line -> line.startsWith("[rqlited] launch command: rqlited -node-id n1 "))
                    .contains(
                            "[rqlited] [WARN] -on-disk has no effect: it always is",
                            "[http] service listening on 127.0.0.1:" + node.httpPort(),
                            "[rqlited] node HTTP API available at http://127.0.0.1:" + node.httpPort(),
                            "[rqlited] received signal \"terminated\"",
                            "[http] closing HTTP service on 127.0.0.1:" + node.httpPort())
                    .endsWith("[rqlited] rqlite server stopped");
        }
    }

    @Test
    void theLogCanBeJson() {
        try (var node = new TestNode(temp.resolve("data"), "-log-format", "json").start()) {
            assertThat(node.terminate()).isZero();

            assertThat(node.logWithCommandLines().lines())
                    .isNotEmpty()
                    .allSatisfy(line -> assertThat(line)
                            .startsWith("{\"time\":\"")
                            .contains("\"level\":\"", "\"prefix\":\"", "\"message\":\"")
                            .endsWith("}"));
        }
    }

    private Ended run(String... arguments) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of(TestNode.launcher().toString()));
        command.addAll(List.of(arguments));
        return run(Map.of(), command);
    }

    private Ended run(Map<String, String> environment, List<String> command) throws IOException, InterruptedException {
        var error = temp.resolve("error").toFile();
        var builder = new ProcessBuilder(command).directory(temp.toFile()).redirectError(error);
        builder.environment().putAll(environment);
        var process = builder.start();
        try (var out = process.inputReader()) {
            var printed = String.join("\n", out.lines().toList());
            if (!process.waitFor(30, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new AssertionError("did not end: " + command);
            }
            return new Ended(process.exitValue(), printed, Files.readString(error.toPath()));
        }
    }
}
