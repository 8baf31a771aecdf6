// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.rqlite.formation.StopRequest;

class StoppableStartTest {
    private final StopRequest stop = new StopRequest();

    @Test
    void passesOnTheResultOrTheFailureOfTheStart() {
        var failure = new IllegalStateException("port in use");

        assertThat(StoppableStart.run(() -> "node", stop)).contains("node");
        assertThatThrownBy(() -> StoppableStart.run(
                        () -> {
                            throw failure;
                        },
                        stop))
                .isSameAs(failure);
    }

    @Test
    @Tag("full")
    void doesNotWaitForAStartWithoutAnEndAfterAStop() {
        var node = new CompletableFuture<String>();
        stop.request();

        assertThat(StoppableStart.run(node::join, stop)).isEmpty();

        node.complete("late");
    }
}
