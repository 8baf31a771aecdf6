// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.cluster.ClusterSpec;
import org.rqlite.it.cluster.Locks;
import org.rqlite.it.cluster.TestCluster;
import org.rqlite.testkit.Prerequisites;

/// Runs the scripts of `rqlite-console/package.json`: the static checks, and the tests that drive Chromium.
class ConsoleIT {
    private static final Path MODULE = Path.of("..", "rqlite-console");
    private static final String USERS = """
            [{"username": "admin", "password": "%1$s", "perms": ["all"]},
             {"username": "reader", "password": "%1$s", "perms": ["ui", "query"]},
             {"username": "watcher", "password": "%1$s", "perms": ["ui", "status"]},
             {"username": "loader", "password": "%1$s", "perms": ["ui", "load"]}]
            """.formatted(Locks.PASSWORD);

    @TempDir
    Path folder;

    @BeforeAll
    static void install() throws Exception {
        npm(Map.of(), "ci", "--ignore-scripts", "--prefer-offline", "--no-audit", "--no-fund");
    }

    @Test
    void theJavaScriptPassesLinterTypeCheckerAndFormatter() throws Exception {
        npm(Map.of(), "run", "check");
    }

    @Test
    @Tag("full")
    void everyPageWorksInChromium() throws Exception {
        var chromium = Prerequisites.program("chromium").toString();
        var users = Files.writeString(folder.resolve("users.json"), USERS).toString();
        // the leader stays, however busy the browser keeps the machine
        var patient = ClusterSpec.of(3).with("-raft-heartbeat-timeout", "5s", "-raft-election-timeout", "5s");
        try (var cluster = TestCluster.start(patient.with("-auth", users, "-join-as", "admin", "-changes-keep=1h"))) {
            var nodes = cluster.nodes().stream()
                    .map(node -> "{\"id\":\"%s\",\"url\":\"http://%s\",\"pid\":%d}"
                            .formatted(node.id(), node.api(), node.pid()))
                    .toList();

            npm(
                    Map.of(
                            "CHROMIUM",
                            chromium,
                            "RQLITE_NODES",
                            nodes.toString(),
                            "RQLITE_USERS",
                            users,
                            "RQLITE_PASSWORD",
                            Locks.PASSWORD),
                    "test");
        }
    }

    @Test
    void aNodeRunsWithoutTheConsole() throws Exception {
        var moved = Distribution.server().copyTo(folder.resolve("moved"));
        try (var jars = Files.newDirectoryStream(moved.home().resolve("lib"), "rqlite-console-*.jar")) {
            for (var jar : jars) Files.delete(jar);
        }
        try (var node = new TestNode(folder.resolve("data"))) {
            node.launcher(moved.launcher());
            node.environment(Map.of("JAVA_HOME", System.getProperty("java.home")));

            node.start().execute("CREATE TABLE t (a)");

            assertThat(node.client().told("GET /console/", "")).startsWith("404 this node has no console");
        }
    }

    @Test
    void theLicencesOfItsLibrariesAreShipped() {
        for (var library : List.of("codemirror", "uplot"))
            assertThat(Distribution.image().home().resolve("legal/" + library + "-jar/LICENSE"))
                    .content()
                    .contains("MIT");
    }

    private static void npm(Map<String, String> environment, String... arguments) throws Exception {
        var command = new ArrayList<>(List.of(arguments));
        command.addFirst(Prerequisites.program("npm").toString());
        var log = MODULE.resolve("target/npm-" + arguments[0] + ".log");
        var builder = new ProcessBuilder(command)
                .directory(MODULE.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().putAll(environment);
        var process = builder.start();
        try {
            var passed = process.waitFor(10, TimeUnit.MINUTES) && process.exitValue() == 0;
            assertThat(passed).as("%s", Files.readString(log)).isTrue();
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
