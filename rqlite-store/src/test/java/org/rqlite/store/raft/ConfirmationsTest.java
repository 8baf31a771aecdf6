// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ConfirmationsTest {
    private static final Members THREE = new Members(List.of("a", "b", "c"), List.of("r"), List.of(), List.of());

    private final Confirmations confirmations = new Confirmations("a");

    @Test
    void theSlowerOfTwoFollowersIsSpareUntilItIsTheQuicker() {
        assertThat(spare(THREE, 1, "b", "c")).containsExactly("c");
        assertThat(spare(THREE, 2, "b")).isEmpty();
        assertThat(spare(THREE, 3, "c", "b")).containsExactly("b");
    }

    @Test
    void aLearnerIsSpareAndMakesNoMajority() {
        assertThat(spare(THREE, 1, "r", "b")).containsExactly("r");
    }

    @Test
    void aChangeOfMembersNeedsBothMajorities() {
        var growing = new Members(List.of("a", "b", "c"), List.of(), List.of("a", "b"), List.of());

        assertThat(spare(growing, 1, "c", "b")).isEmpty();
    }

    @Test
    void whatAnEarlierLeadershipHeardDoesNotCount() {
        assertThat(spare(THREE, 9, "b")).isEmpty();

        confirmations.forget("b");

        assertThat(spare(THREE, 5, "c")).isEmpty();
    }

    private List<String> spare(Members members, long index, String... inOrder) {
        return Stream.of(inOrder)
                .filter(id -> confirmations.note(id, index, members))
                .toList();
    }
}
