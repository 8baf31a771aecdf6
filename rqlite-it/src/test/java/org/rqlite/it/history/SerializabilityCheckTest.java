// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rqlite.testkit.Seeds;

/// A history is written as transactions between semicolons. `x+1` appends 1 to the list x, and `x=12` reads 1 and 2.
/// All overlap in time, except that `then` begins after the earlier ones have ended.
class SerializabilityCheckTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            dirty write       | x+1 y+2; x+3 y+4; x=13 y=42       | each before the next
            aborted read      | FAILED x+1; x=1                   | rolled back, yet it is there
            intermediate read | x+1 x+2; x=1                      | each before the next
            circular flow     | x+1 y=2; y+2 x=1                  | each before the next
            lost update       | x= x+1; x= x+2                    | each before the next
            overwritten value | x= x+1; x= x+2; then x=2          | each before the next
            read skew         | x+1 y+2; x= y=2                   | each before the next
            write skew        | x= y+1; y= x+2                    | each before the next
            long fork         | x+1; y+2; x=1 y=; x= y=2          | each before the next
            changing read     | x+1; x= x=1                       | each before the next
            stale read        | x+1; then x=                      | each before the next
            half a commit     | UNKNOWN x+1 y+2; then x=1 y=      | each before the next
            double commit     | x+1; x=11                         | there twice
            invented value    | x=7                               | nobody appended 7
            two orders        | x+1; x+2; x=12; x=21              | another has read
            own write missed  | x+1 x=                            | misses its own appends
            own future        | x=1 x+1                           | appends later
            swapped appends   | x+1 x+2; x=21                     | not together and in order
            """)
    void findsThePlantedAnomaly(String anomaly, String history, String told) {
        assertThat(SerializabilityCheck.check(parse(history)))
                .as(anomaly)
                .isInstanceOfSatisfying(
                        Verdict.Violated.class,
                        verdict -> assertThat(verdict.what()).contains(told));
    }

    @ParameterizedTest
    @CsvSource({
        "x+1; x=",
        "x= x+1 x=1; x=1 x+2; then x=12",
        "FAILED x=9 x+1; then x=",
        "UNKNOWN x+1; then x=; then x=1",
        "UNKNOWN x= x+1; x= x+2; then x=2"
    })
    void acceptsWhatHasAnOrder(String history) {
        assertThat(SerializabilityCheck.check(parse(history))).isEqualTo(new Verdict.Explained());
    }

    @ParameterizedTest
    @Seeds(20)
    void acceptsTransactionsThatRanOneAtATime(RandomGenerator random) {
        var lists = Stream.generate(ArrayList<Long>::new).limit(3).toList();
        var history = new ArrayList<Operation<List<ListAction>>>();
        var value = 0L;
        for (var moment = 0; moment < 100; moment++) {
            var actions = new ArrayList<ListAction>();
            for (var left = random.nextInt(5); left > 0; left--) {
                var list = random.nextInt(lists.size());
                if (random.nextBoolean()) {
                    actions.add(new ListAction.Read(list, lists.get(list)));
                } else {
                    lists.get(list).add(++value);
                    actions.add(new ListAction.Append(list, value));
                }
            }
            var operation = new Operation<List<ListAction>>(
                    0, actions, moment - random.nextInt(9), moment + random.nextInt(9), Fate.OK);
            history.add(random.nextInt(history.size() + 1), operation);
        }

        assertThat(SerializabilityCheck.check(history)).isEqualTo(new Verdict.Explained());
    }

    private static List<Operation<List<ListAction>>> parse(String history) {
        var operations = new ArrayList<Operation<List<ListAction>>>();
        var called = 0;
        for (var text : history.split("; ", -1)) {
            if (text.startsWith("then")) called += 2;
            var fate = Arrays.stream(Fate.values())
                    .filter(each -> text.contains(each.name()))
                    .findFirst()
                    .orElse(Fate.OK);
            var actions = Arrays.stream(text.split(" ", -1))
                    .filter(word -> word.matches("[xy][+=].*"))
                    .map(SerializabilityCheckTest::action)
                    .toList();
            operations.add(new Operation<>(operations.size(), actions, called, called + 1, fate));
        }
        return operations;
    }

    private static ListAction action(String word) {
        var list = word.charAt(0) - 'x';
        var values =
                word.substring(2).chars().mapToObj(digit -> (long) digit - '0').toList();
        return word.charAt(1) == '+'
                ? new ListAction.Append(list, values.getFirst())
                : new ListAction.Read(list, values);
    }
}
