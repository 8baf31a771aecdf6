// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.rqlite.formation.join.ApiClient;
import org.rqlite.server.flags.FlagParser;
import org.rqlite.server.flags.ParseOutcome;
import org.rqlite.testkit.StubPort;

class DifferenceCheckTest {
    @Test
    void namesTablesAndKeysThatAPersonHasToDecideOn() throws IOException {
        var findings =
                look("{\"differences\":[{\"after\":\"1200\",\"last\":\"\",\"nodes\":[\"2\"],\"table\":\"orders\"}],"
                        + "\"silent\":[],\"state\":\"undecided\"}");

        assertThat(findings).singleElement().satisfies(finding -> {
            assertThat(finding.severity()).isEqualTo(Severity.ERROR);
            assertThat(finding.text()).isEqualTo("table orders differs on \"2\", between the keys 1200 and the end");
        });
    }

    @Test
    void warnsOfDamagedNodesAndOfThoseThatWereNotCompared() throws IOException {
        for (var answer : List.of(
                "{\"state\":\"damaged\",\"damaged\":[\"2\"]}", "{\"state\":\"incomplete\",\"silent\":[\"2\"]}")) {
            assertThat(look(answer)).singleElement().satisfies(finding -> {
                assertThat(finding.severity()).isEqualTo(Severity.WARNING);
                assertThat(finding.text()).endsWith(" on \"2\"");
            });
        }
    }

    @Test
    void isContentWithNodesThatAreTheSameOrHealThemselves() throws IOException {
        for (var state : List.of("equal", "different", "never")) {
            assertThat(look("{\"state\":\"" + state + "\"}"))
                    .extracting(Finding::severity)
                    .containsExactly(Severity.OK);
        }
    }

    private static List<Finding> look(String answer) throws IOException {
        try (var api = StubPort.http(200, answer)) {
            var flags = List.of("-http-addr", api.address(), "data");
            if (!(FlagParser.parse(flags) instanceof ParseOutcome.Parsed(var line))) throw new AssertionError(flags);
            return new DifferenceCheck(line, ApiClient.PLAIN).look();
        }
    }
}
