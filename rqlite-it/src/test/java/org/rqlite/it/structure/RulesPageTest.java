// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.structure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// `docs/rules.md` has each rule that the code cites, and no other, and names tests that exist.
class RulesPageTest {
    private static final SortedMap<String, String> TREE = SourceTree.read();
    private static final String PAGE = TREE.getOrDefault("docs/rules.md", "");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| ([A-Z]\\d+) \\|.*\\| ([^|]+) \\|$");
    private static final Pattern COMMENT = Pattern.compile("//.*");
    private static final Pattern NUMBER = Pattern.compile("\\b[ACEFIKRST]\\d{1,2}\\b");
    private static final Pattern TEST = Pattern.compile("`(\\w+)`");

    @Test
    void eachCitedRuleIsThereAndEachRuleIsCited() {
        assertThat(cited(TREE).keySet()).isEqualTo(rules(PAGE).keySet());
    }

    @Test
    void theTestsThatKeepThemExist() {
        var tests = new TreeSet<String>();
        rules(PAGE).values().forEach(kept -> TEST.matcher(kept).results().forEach(test -> tests.add(test.group(1))));

        assertThat(tests)
                .hasSizeGreaterThan(30)
                .allMatch(test -> TREE.keySet().stream().anyMatch(path -> path.endsWith("/" + test + ".java")));
    }

    @Test
    void aNumberWithoutRuleIsSeen() {
        var tree = new TreeMap<>(Map.of("a/B.java", "int S98; // keeps S99 (I2)", "c.md", "S97"));

        assertThat(cited(tree)).isEqualTo(Map.of("S99", "a/B.java", "I2", "a/B.java"));
    }

    /// What keeps each rule, by its number.
    private static SortedMap<String, String> rules(String page) {
        return ROW.matcher(page)
                .results()
                .collect(Collectors.toMap(row -> row.group(1), row -> row.group(2), (a, _) -> a, TreeMap::new));
    }

    /// A file that cites it, by the number of each rule that comments of Java files name.
    private static SortedMap<String, String> cited(SortedMap<String, String> tree) {
        var cited = new TreeMap<String, String>();
        tree.forEach((path, text) -> {
            if (!path.endsWith(".java") || path.endsWith("/RulesPageTest.java")) return;
            COMMENT.matcher(text)
                    .results()
                    .forEach(comment -> NUMBER.matcher(comment.group())
                            .results()
                            .forEach(number -> cited.put(number.group(), path)));
        });
        return cited;
    }
}
