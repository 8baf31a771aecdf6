// SPDX-License-Identifier: Apache-2.0
package org.rqlite.testkit;

import java.util.List;

/// Gives a test that runs in both tiers a size for each.
///
/// `./dev test` sets `-Drqlite.tier=quick`. Every other way to run a test is the full tier.
public final class Tier {
    private Tier() {}

    /// Returns the value for the tier that runs.
    public static <T> T choose(T quick, T full) {
        return "quick".equals(System.getProperty("rqlite.tier")) ? quick : full;
    }

    /// Returns the cases of a parameterized test: all in the full tier, else the first.
    public static List<String> cases(String... all) {
        return choose(List.of(all[0]), List.of(all));
    }

    /// Returns how many of a property test's seeds to try: all in the full tier, else a tenth, but at least three.
    public static int seeds(int full) {
        return choose(Math.min(full, Math.max(3, full / 10)), full);
    }
}
