// SPDX-License-Identifier: Apache-2.0
package org.rqlite.formation.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.InstantSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.api.Peer;
import org.rqlite.api.disco.DiscoveryException;
import org.rqlite.formation.join.FakeFormation;

/// Members that have lost their leader find each other by keys of their own.
class NodeKeysTest {
    private static final String SELF = "10.0.0.1:4002";
    private static final String OTHER = "10.0.0.2:4002";

    private final InMemoryRegistry keys = new InMemoryRegistry();
    private final FakeFormation store = new FakeFormation();

    @ParameterizedTest
    @CsvSource({
        "node-1_a.local, nodes/node-1_a.local",
        "10.0.0.1:4002, nodes/10.0.0.1=3A4002",
        "a b*=ü, nodes/a=20b=2A=3D=C3=BC",
        "a..b, nodes/a.=2Eb",
        ".., nodes/=2E=2E"
    })
    void anyIdMakesAKeyThatEveryConsulTakes(String id, String key) {
        assertThat(NodeKeys.key(id))
                .isEqualTo(key)
                .matches("^[a-zA-Z0-9,_./\\-?&=]+$") // that of 1.21.5
                .doesNotContain("..");
    }

    @ParameterizedTest
    @ValueSource(strings = {"nodes/10.0.0.2:4002", "nodes/10.0.0.2=3A4002"})
    void othersAreFoundByKeysOfTodayAndOfBefore(String key) {
        store.addOther(OTHER);
        keys.put(key, "{\"id\":\"10.0.0.2:4002\",\"addr\":\"10.9.9.9:4002\"}");

        tendUntilPatienceEnds();

        assertThat(store.calls()).containsExactly("meet 10.9.9.9:4002");
        assertThat(keys.value("nodes/10.0.0.1=3A4002")).contains("\"addr\":\"" + SELF + "\"");
    }

    @Test
    void aStoreThatRefusesKeysOfBeforeHoldsNobodyUp() {
        store.addOther(OTHER);
        store.addOther("n3");
        keys.put("nodes/n3", "{\"addr\":\"10.9.9.9:4002\"}");
        keys.afterNextRead("nodes/" + OTHER, () -> {
            throw new DiscoveryException("invalid key name", new IllegalStateException());
        });

        tendUntilPatienceEnds();

        assertThat(store.calls()).containsExactly("meet 10.9.9.9:4002");
    }

    private void tendUntilPatienceEnds() {
        var registry = new Registry("consul-kv", "rqlite", keys, InstantSource.system());
        var nodes = new NodeKeys(registry, () -> new Peer(SELF, "http://10.0.0.1:4001", SELF, true), store);
        nodes.tend();
        nodes.tend();
    }
}
