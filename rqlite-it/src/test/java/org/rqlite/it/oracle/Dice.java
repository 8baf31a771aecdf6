// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.oracle;

import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// The random choices of one program. One thread.
record Dice(RandomGenerator random) {
    boolean oneIn(int cases) {
        return below(cases) == 0;
    }

    int below(int bound) {
        return random.nextInt(bound);
    }

    String of(String... choices) {
        return of(List.of(choices));
    }

    <T> T of(List<T> choices) {
        return choices.get(below(choices.size()));
    }

    /// From `min` to `max` things, both inclusive.
    <T> List<T> several(int min, int max, Supplier<T> thing) {
        return Stream.generate(thing).limit(random.nextInt(min, max + 1)).toList();
    }
}
