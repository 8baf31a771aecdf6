// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.cluster.SqlClient;
import org.rqlite.testkit.Eventually;
import org.rqlite.testkit.Ports;

/// The README's sessions in a shell and its programs, as written: each must print what the README shows.
class ReadmeIT {
    private static final Path README = Path.of(System.getProperty("basedir", ""), "..", "README.md");
    private static final String CLUSTER = "## Three nodes";

    @TempDir
    Path temp;

    @Test
    void everyCommandPrintsWhatTheReadmeShows() throws Exception {
        var steps = steps("## Try it");
        assertThat(steps).hasSizeGreaterThan(5);
        try (var node = new TestNode(temp.resolve("data")).start()) {
            // the commands name rqlite's own port; another node may hold it on this machine
            var session = new Session(temp).connectTo(node.httpPort());

            for (var step : steps) {
                assertThat(session.run(step.command())).as(step.command()).isEqualTo(step.output());
            }
        }
    }

    @Test
    void theThreeWaysPrintWhatTheReadmeShows() throws Exception {
        var heading = "## Three ways to use it";
        var programs = Pattern.compile("(?s)```java\n(.*?)```")
                .matcher(String.join("\n", section(heading)))
                .results()
                .map(block -> block.group(1))
                .toList();
        assertThat(programs).hasSize(2);
        assertThat(steps(heading)).hasSize(1);
        try (var node = new TestNode(temp.resolve("data")).start()) {
            var session = new Session(temp).connectTo(node.httpPort());
            var step = steps(heading).getFirst();
            assertThat(session.run(step.command())).isEqualTo(step.output());

            for (var program : programs) {
                var shown = program.replaceFirst("(?s).*// (.*?)\n.*", "$1");
                assertThat(java(program.replace("localhost:4001", node.api()))).containsExactly(shown);
            }
        }
    }

    /// Runs statements as a program, which must end by itself, and returns its standard output.
    private List<String> java(String statements) throws Exception {
        Files.writeString(
                temp.resolve("Main.java"),
                "import java.sql.*; import org.rqlite.embedded.*; void main() throws Exception {" + statements + "}");
        var process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "Main.java")
                .directory(temp.toFile())
                .redirectOutput(temp.resolve("out").toFile())
                .redirectError(temp.resolve("error").toFile())
                .start();
        try {
            assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
            assertThat(process.exitValue())
                    .as("%s", Files.readString(temp.resolve("error")))
                    .isZero();
        } finally {
            process.destroyForcibly();
        }
        return Files.readAllLines(temp.resolve("out"));
    }

    @Test
    void threeNodesFormFromTheBlockThatTheReadmeShows() throws Exception {
        var ports = "localhost:" + Ports.freeTen(); // a digit follows, as in the README
        var block = block(CLUSTER, "```sh").replace("localhost:400", ports);
        var steps = steps(CLUSTER);
        assertThat(block).contains("-bootstrap-expect 3 -join " + ports);
        assertThat(steps).hasSizeGreaterThan(3);
        Files.createDirectories(temp.resolve("packaging/target"));
        Files.createSymbolicLink(
                temp.resolve("packaging/target/image"),
                TestNode.launcher().getParent().getParent());

        var shell = new ProcessBuilder("sh", "-c", block + "\nwait")
                .directory(temp.toFile())
                .redirectErrorStream(true)
                .redirectOutput(temp.resolve("out").toFile())
                .start();
        try {
            for (var port : List.of(1, 3, 5)) {
                Eventually.await(TestNode.READY_MAX, this::logs, SqlClient.of(ports + port)::ready);
            }
            for (var step : steps) {
                var command = step.command().replace("localhost:400", ports);
                assertThat(run(command)).as(command).isEqualTo(step.output());
            }
        } finally {
            var nodes = shell.descendants().toList();
            nodes.forEach(ProcessHandle::destroy);
            for (var node : nodes) node.onExit().get(30, TimeUnit.SECONDS);
        }
        assertThat(shell.waitFor(30, TimeUnit.SECONDS)).isTrue();
    }

    private String logs() {
        var logs = new StringBuilder();
        for (var node = 1; node <= 3; node++) {
            try {
                logs.append(Files.readString(temp.resolve("node" + node + ".log")));
            } catch (IOException e) {
                logs.append(e);
            }
        }
        return logs.toString();
    }

    /// The lines of a section, up to the next heading.
    private static List<String> section(String heading) throws IOException {
        var lines = Files.readAllLines(README);
        var start = lines.indexOf(heading);
        assertThat(start).as(heading).isNotNegative();
        var rest = lines.subList(start + 1, lines.size());
        return rest.stream().takeWhile(line -> !line.startsWith("## ")).toList();
    }

    private static String block(String heading, String fence) throws IOException {
        return String.join(
                "\n",
                section(heading).stream()
                        .dropWhile(line -> !line.equals(fence))
                        .skip(1)
                        .takeWhile(line -> !line.equals("```"))
                        .toList());
    }

    private static List<Session.Step> steps(String heading) throws IOException {
        return Session.steps(section(heading));
    }

    private List<String> run(String command) throws Exception {
        return new Session(temp).run(command);
    }
}
