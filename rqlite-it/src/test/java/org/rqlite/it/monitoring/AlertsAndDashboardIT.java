// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.TestNode;
import org.rqlite.it.cluster.Json;
import org.rqlite.it.cluster.TestCluster;
import org.rqlite.it.fault.Command;
import org.rqlite.testkit.Eventually;
import org.rqlite.testkit.Prerequisites;
import org.yaml.snakeyaml.Yaml;

/// The files of `packaging/monitoring`, against `promtool` and real nodes.
class AlertsAndDashboardIT {
    private static final Path ALERTS = Path.of("../packaging/monitoring/alerts.yaml");
    private static final Path DASHBOARD = ALERTS.resolveSibling("dashboard.json");
    private static final Path TESTS = Path.of("src/test/resources/monitoring/alerts-test.yaml");
    // a word with an underscore that is no function, with its matchers
    private static final Pattern SELECTOR = Pattern.compile("\\b(?!group_left)([a-z]+_\\w++)(?!\\()(\\{.*?}|)");
    private static final Pattern MATCHER = Pattern.compile("(\\w+)=~?\"([\\w|]+)\"");

    @TempDir
    Path home;

    @Test
    void everyAlertFiresWhenItShouldAndIsInTheManual() throws IOException {
        promtool("test", TESTS);

        assertThat(values(ALERTS, "alert")).isNotEmpty().allSatisfy(alert -> {
            assertThat(TESTS).content().contains('"' + alert + '"');
            assertThat(Path.of("../docs/operating/monitoring.md")).content().contains('`' + alert + '`');
        });
    }

    @Test
    void theQueriesOfTheDashboardAreValid() throws IOException {
        var rules = Json.parse(Files.readString(DASHBOARD)).at("panels").list().stream()
                .filter(panel -> panel.at("targets").isPresent())
                .flatMap(panel -> panel.at("targets").list().stream())
                .map(target -> target.at("expr").text().replace("$__rate_interval", "1m"))
                .map(query -> Map.of("record", "panel", "expr", query, "labels", Map.of("query", query)))
                .toList();
        var text = new Yaml().dump(Map.of("groups", List.of(Map.of("name", "dashboard", "rules", rules))));

        assertThat(rules).isNotEmpty();
        promtool("check", Files.writeString(home.resolve("rules.yaml"), text));
    }

    @Test
    void aNodeServesEveryMetricAndLabelThatTheySelect() throws IOException {
        var queries = "" + values(ALERTS, "expr") + values(DASHBOARD, "expr") + values(DASHBOARD, "query");
        var backup = Files.writeString(home.resolve("backup.json"), """
                {"type": "file", "interval": "5m", "sub": {"dir": "%s", "name": "backup"}}""".formatted(home));
        try (var node = new TestNode(home.resolve("data"), "-auto-backup=" + backup)) {
            var served = node.start().client().body("/metrics");

            assertThat(served.lines()).contains("rqlite_auto_backup_interval_seconds 300");
            assertThat(SELECTOR.matcher(queries).results())
                    .hasSizeGreaterThan(40)
                    .allSatisfy(selector -> {
                        assertThat(served).containsPattern("\n" + selector.group(1) + "[ {]");
                        for (var label :
                                MATCHER.matcher(selector.group(2)).results().toList()) {
                            for (var value : label.group(2).split("\\|", -1))
                                assertThat(served)
                                        .contains("%s{%s=\"%s\"".formatted(selector.group(1), label.group(1), value));
                        }
                    });
        }
    }

    @Test
    @Tag("full")
    void theGaugesFollowTheLossOfVoters() {
        try (var cluster = TestCluster.start(3)) {
            awaitLines(cluster, "rqlite_raft_reachable_voters 3", "rqlite_raft_reachable_voters 0");

            cluster.crash(cluster.followers().getFirst());
            awaitLines(cluster, "rqlite_raft_reachable_voters 2", "rqlite_raft_voters 3", "rqlite_raft_has_leader 1");

            cluster.crash(cluster.leader());
            awaitLines(cluster, "rqlite_raft_has_leader 0");
        }
    }

    private static void awaitLines(TestCluster cluster, String... lines) {
        Eventually.passes(() -> assertThat(cluster.nodes().stream()
                        .filter(TestNode::alive)
                        .flatMap(node -> node.client().body("/metrics").lines()))
                .contains(lines));
    }

    private static void promtool(String command, Path file) {
        var words = List.of(Prerequisites.program("promtool").toString(), command, "rules", file.toString());
        var ended = Command.ended(Duration.ofMinutes(1), Map.of(), words);

        assertThat(ended.status()).as(ended.said()).isZero();
    }

    /// The values of a key at any depth of a file in YAML or JSON.
    private static List<String> values(Path file, String key) throws IOException {
        return below(new Yaml().load(Files.readString(file)), key).toList();
    }

    private static Stream<String> below(Object tree, String key) {
        return switch (tree) {
            case Map<?, ?> map when map.get(key) instanceof String value -> Stream.of(value);
            case Map<?, ?> map -> map.values().stream().flatMap(child -> below(child, key));
            case List<?> list -> list.stream().flatMap(child -> below(child, key));
            case null, default -> Stream.empty();
        };
    }
}
