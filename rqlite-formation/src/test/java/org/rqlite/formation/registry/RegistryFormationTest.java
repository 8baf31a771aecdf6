// SPDX-License-Identifier: Apache-2.0
package org.rqlite.formation.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.rqlite.api.Peer;
import org.rqlite.formation.join.Configs;
import org.rqlite.formation.join.DirectJoin;
import org.rqlite.formation.join.FakeFormation;
import org.rqlite.formation.join.FormationException;
import org.rqlite.formation.join.ManualTime;

/// How an empty node gets into the cluster of its key.
class RegistryFormationTest {
    private static final UUID OTHER = new UUID(7, 7);

    private final InMemoryRegistry keys = new InMemoryRegistry();
    private final FakeFormation store = new FakeFormation();
    private final ManualTime time = new ManualTime();

    @Test
    void aNodeThatWaitsAsksALeaderAsSoonAsOneRegisters() {
        keys.put("cluster", new ClusterEntry(OTHER, "n1", OTHER, ClusterEntry.State.FORMED).text());
        keys.whileAwaited("leader", () -> keys.put("leader", "{\"id\":\"n1\",\"addr\":\"127.0.0.2:4002\"}"));
        time.stopAfter(Duration.ofMillis(500)); // before the next look of its own

        assertThatThrownBy(formation()::run).isInstanceOf(FormationException.class);

        assertThat(store.calls()).containsExactly("join 127.0.0.2:4002");
    }

    @Test
    void aNodeWhoseLeaderDiedBeforeItWasAMemberJoinsTheNextAndFoundsNothing() {
        store.let(OTHER);
        keys.whileAwaited("leader", () -> keys.put("leader", "{\"id\":\"n1\",\"addr\":\"127.0.0.2:4002\"}"));
        time.stopAfter(Duration.ofMillis(500));

        assertThatThrownBy(formation()::run).isInstanceOf(FormationException.class);

        assertThat(store.calls()).containsExactly("join 127.0.0.2:4002");
    }

    @Test
    void aLeaderThatCannotBeJoinedIsNamedWithKeyValueAndCure() {
        keys.put("leader", "{\"id\":\"n1\",\"addr\":\"127.0.0.2:4002\"}");
        time.stopAfter(Duration.ofMillis(500));
        var registry = new Registry("etcd-kv", "rqlite", keys, InstantSource.system());

        assertThatThrownBy(formation(registry)::run).isInstanceOf(FormationException.class);

        assertThat(registry.waiting())
                .startsWith("failed to join cluster at 127.0.0.2:4002: ")
                .contains("the key rqlite/leader says {\"id\":\"n1\",\"addr\":\"127.0.0.2:4002\"}")
                .endsWith("if that cluster is gone for good, delete the key");
    }

    private RegistryFormation formation() {
        return formation(new Registry("etcd-kv", "rqlite", keys, InstantSource.system()));
    }

    private RegistryFormation formation(Registry registry) {
        return new RegistryFormation(
                store,
                registry,
                new Peer("n2", "http://127.0.0.3:4001", "127.0.0.3:4002", true),
                new DirectJoin(store, Configs.join()),
                time,
                new Random(1));
    }
}
