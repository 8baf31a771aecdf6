// SPDX-License-Identifier: Apache-2.0
package org.rqlite.formation.join;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.rqlite.api.Formation.Stage;

/// Who leaves founding to the nodes on the list: of lists of three, with `-bootstrap-expect 3`.
class ListedFirstTest {
    private static final Located SILENT = new Located.Silent("nobody answers");
    private static final Located MISTAKEN = new Located.Mistaken("no such host");

    private final FakeFormation formation = new FakeFormation();
    private final ManualTime time = new ManualTime();
    private final ListedFirst listed = new ListedFirst(formation, Configs.boot(3), time);

    @Test
    void aNodeThatIsOnNoListStandsBackAndSaysSoI7() {
        assertThat(listed.standsBack(found(at("b:1"), at("c:1"), SILENT))).isTrue();

        assertThat(listed.waiting())
                .isEqualTo("this node is not among the 3 listed nodes: it waits for them to found a"
                        + " cluster, and then joins it");
    }

    @Test
    void whoIsOnItNeverDoesUnderWhicheverName() {
        var byApi = at(Configs.SELF);
        var byAnotherName = new Located.At("other-name:4002", true);

        for (var self : List.of(byApi, byAnotherName)) {
            assertThat(listed.standsBack(found(at("b:1"), SILENT, SILENT, self)))
                    .isFalse();
        }
        var own = JoinTarget.parse("http://127.0.0.1:4001").orElseThrow();
        assertThat(listed.standsBack(Map.of(own, SILENT, target(1), SILENT, target(2), SILENT)))
                .isFalse();
        assertThat(listed.waiting()).isEmpty();
    }

    @Test
    void aListThatIsTooShortNeedsOthers() {
        assertThat(listed.standsBack(found(at("b:1"), at("c:1")))).isFalse();
        assertThat(listed.standsBack(found(at("b:1"), at("c:1"), at("c:1")))).isFalse();
        assertThat(listed.standsBack(found(at("b:1"), at("c:1"), MISTAKEN))).isFalse();
    }

    @Test
    void itWaitsForHalfAMinuteOnceOneOfThemAnswers() {
        assertThat(listed.standsBack(found(SILENT, SILENT, SILENT))).isTrue();
        time.now = ListedFirst.PATIENCE.plus(ListedFirst.PATIENCE);
        assertThat(listed.standsBack(found(at("b:1"), SILENT, SILENT))).isTrue();
        time.now = time.now.plus(ListedFirst.PATIENCE).minusMillis(1);
        assertThat(listed.standsBack(found(at("b:1"), SILENT, SILENT))).isTrue();

        time.now = time.now.plusMillis(1);

        assertThat(listed.standsBack(found(at("b:1"), SILENT, SILENT))).isFalse();
        assertThat(listed.waiting()).isEmpty();
    }

    @Test
    void aMemberMakesItselfKnownAllTheSame() {
        formation.stage = new Stage.Inside(FakeFormation.CLUSTER, 3, false);

        assertThat(listed.standsBack(found(at("b:1"), at("c:1"), at("d:1")))).isFalse();
    }

    private static Located at(String address) {
        return new Located.At(address);
    }

    private static Map<JoinTarget, Located> found(Located... places) {
        var found = new LinkedHashMap<JoinTarget, Located>();
        for (var place : places) found.put(target(found.size()), place);
        return found;
    }

    private static JoinTarget target(int number) {
        return JoinTarget.parse("node" + number + ":4001").orElseThrow();
    }
}
