// SPDX-License-Identifier: Apache-2.0
package org.rqlite.formation.join;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.rqlite.api.Formation.Roll;
import org.rqlite.testkit.Ports;
import org.rqlite.testkit.StubPort;

/// Which of the listed nodes that have not answered may be running, by real ports (I7).
class AttendanceTest {
    private static final String OTHER = "127.0.0.1:5002";

    @Test
    void i7APortThatAcceptsAndSaysNothingIsAStalledNode() throws Exception {
        try (var port = StubPort.silent()) {
            var url = "http://" + port.address();

            assertThat(take(1, port.address())).isEqualTo(new Roll(3, List.of(OTHER), List.of(port.address())));
            assertThat(take(1, url)).isEqualTo(new Roll(3, List.of(OTHER), List.of(url)));
        }
    }

    @Test
    void aClosedPortAndAnUnknownNameCountButAreNotWaitedFor() throws Exception {
        assertThat(take(2, "127.0.0.1:" + Ports.free(), "no-such-host.invalid:4002"))
                .isEqualTo(new Roll(4, List.of(OTHER), List.of()));
    }

    @Test
    void aMajorityLooksForNoStalledNodes() throws Exception {
        try (var port = StubPort.silent()) {
            assertThat(take(2, port.address())).isEqualTo(new Roll(3, List.of(OTHER), List.of()));
        }
    }

    /// Of a list with this node, one that answers, and these.
    private static Roll take(int expect, String... silent) throws InterruptedException {
        var found = new LinkedHashMap<JoinTarget, Located>();
        for (var address : List.of(Configs.SELF, OTHER))
            found.put(JoinTarget.parse(address).orElseThrow(), new Located.At(address));
        for (var entry : silent) found.put(JoinTarget.parse(entry).orElseThrow(), new Located.Silent("no answer"));
        return new Attendance(Configs.boot(expect)).take(found);
    }
}
