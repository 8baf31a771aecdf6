// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.rqlite.it.TestNode;
import org.rqlite.it.cluster.ClusterSpec;
import org.rqlite.it.cluster.Json;
import org.rqlite.it.cluster.TestCluster;
import org.rqlite.it.fault.Command;

/// The image, as these tests use it: kept from the credentials and the metadata service of this machine.
final class Rqlited {
    private Rqlited() {}

    /// JSON that is written with single quotes.
    static String json(String text) {
        return text.replace('\'', '"');
    }

    /// The path of a new file with these members.
    static String settings(Path home, String members) throws IOException {
        return Files.writeString(Files.createTempFile(home, "settings", ".json"), json("{" + members + "}"))
                .toString();
    }

    static String inFile(Path backup) {
        return "'type': 'file', 'sub': {'dir': '%s', 'name': '%s'}".formatted(backup.getParent(), backup.getFileName());
    }

    static String inBucket(String endpoint, String key) {
        return "'type': 's3', 'sub': {'endpoint': '%s', 'bucket': '%s', 'path': '%s', 'force_path_style': true, 'access_key_id': '%s', 'secret_access_key': '$SECRET'}"
                .formatted(endpoint, Minio.BUCKET, key, Minio.USER);
    }

    /// Launches nodes, and does not wait for them.
    static TestCluster launch(int size, String... flags) {
        var cluster = TestCluster.create(ClusterSpec.of(size).with(flags));
        for (var node : cluster.nodes()) {
            node.environment(Minio.SEALED);
            node.environment(Map.of("SECRET", Minio.SECRET));
            node.launch();
        }
        return cluster;
    }

    static Command.Ended verify(String... arguments) {
        return verify(Map.of(), arguments);
    }

    static Command.Ended verify(Map<String, String> environment, String... arguments) {
        return backup("verify", environment, arguments);
    }

    /// Runs a command of `rqlited backup`.
    static Command.Ended backup(String command, Map<String, String> environment, String... arguments) {
        var all = new TreeMap<>(Minio.SEALED);
        all.putAll(Map.of(
                "PATH",
                System.getenv("PATH"),
                "JAVA_HOME",
                System.getProperty("java.home"),
                "SECRET",
                Minio.SECRET,
                "RQLITED_JAVA_OPTS",
                String.join(" ", TestNode.javaOptions())));
        all.putAll(environment);
        var words = new ArrayList<>(List.of("env", "-i"));
        all.forEach((name, value) -> words.add(name + "=" + value));
        words.addAll(List.of(TestNode.launcher().toString(), "backup", command));
        words.addAll(List.of(arguments));
        return Command.ended(Duration.ofMinutes(2), Map.of(), words);
    }

    static String status(TestNode node, String... path) {
        return Json.parse(node.client().body("/status")).at(path).text();
    }

    /// How often a node's backups had an outcome.
    static double backups(TestNode node, String outcome) {
        return metric(node, "rqlite_auto_backups_total{outcome=\"" + outcome + "\"}");
    }

    static double metric(TestNode node, String name) {
        var line = node.client()
                .body("/metrics")
                .lines()
                .filter(found -> found.startsWith(name + " "))
                .findAny();
        return Double.parseDouble(line.orElseThrow().substring(name.length()).replace("Inf", "Infinity"));
    }
}
