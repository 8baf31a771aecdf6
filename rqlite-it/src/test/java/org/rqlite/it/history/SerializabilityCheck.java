// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.history;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.rqlite.it.history.ListAction.Append;
import org.rqlite.it.history.ListAction.Read;

/// Whether transactions that read lists and append to them are strictly serializable.
///
/// The longest read of a list tells the order of its appends. So a transaction comes after the one whose value it
/// appends to (ww) or reads last (wr), and before the one that appends to what it has read (rw). With real time these
/// edges must form no cycle (Kingsbury and Alvaro, *Elle*, VLDB 2020).
public final class SerializabilityCheck {
    private final List<Operation<List<ListAction>>> transactions; // that have taken effect
    private final PrecedenceGraph graph;
    private final Map<Append, Integer> writers = new HashMap<>();
    private final Map<Integer, List<Long>> orders = new HashMap<>();

    private SerializabilityCheck(List<Operation<List<ListAction>>> transactions) {
        this.transactions = transactions;
        this.graph = new PrecedenceGraph(transactions);
    }

    /// Checks a history, in which each operation is one transaction.
    public static Verdict check(Collection<Operation<List<ListAction>>> history) {
        var seen = new HashSet<ListAction>();
        for (var transaction : history) {
            for (var action : transaction.action()) {
                if (transaction.fate() == Fate.OK && action instanceof Read(var list, var values))
                    values.forEach(value -> seen.add(new Append(list, value)));
            }
        }
        var happened = new ArrayList<Operation<List<ListAction>>>();
        for (var transaction : history) {
            var isSeen = transaction.action().stream().anyMatch(seen::contains);
            if (isSeen && transaction.fate() == Fate.FAILED)
                return new Verdict.Violated("rolled back, yet it is there: " + transaction);
            if (isSeen || transaction.fate() == Fate.OK) happened.add(transaction);
        }
        return new SerializabilityCheck(happened)
                .violation()
                .<Verdict>map(Verdict.Violated::new)
                .orElseGet(Verdict.Explained::new);
    }

    private Optional<String> violation() {
        for (var n = 0; n < transactions.size(); n++) {
            for (var action : transactions.get(n).action()) {
                switch (action) {
                    case Append append -> writers.put(append, n);
                    case Read(var list, var values) ->
                        orders.merge(list, values, (a, b) -> a.size() < b.size() ? b : a);
                }
            }
        }
        for (var order : orders.entrySet()) {
            var wrong = orderWrites(order.getKey(), order.getValue());
            if (wrong.isPresent()) return wrong;
        }
        for (var n = 0; n < transactions.size(); n++) {
            var wrong = orderReads(n);
            if (wrong.isPresent()) return Optional.of(wrong.get() + ": " + transactions.get(n));
        }
        return Optional.of(graph.cycle())
                .filter(cycle -> !cycle.isEmpty())
                .map(cycle -> cycle.stream()
                        .map(Operation::toString)
                        .collect(Collectors.joining(
                                "\n  before ", "each before the next, the last before the first:\n  ", "")));
    }

    private Optional<String> orderWrites(int list, List<Long> order) {
        if (new HashSet<>(order).size() < order.size()) return Optional.of("a value is there twice: " + order);
        for (var value : order) {
            if (!writers.containsKey(new Append(list, value))) return Optional.of("nobody appended " + value);
        }
        for (var length = 1; length <= order.size(); length++) {
            for (var next : appendersTo(list, length)) before(writer(list, length - 1), next);
        }
        return Optional.empty();
    }

    private Optional<String> orderReads(int n) {
        Map<Integer, List<Long>> own = new HashMap<>();
        for (var action : transactions.get(n).action()) {
            var appended = own.computeIfAbsent(action.list(), _ -> new ArrayList<>());
            var order = orders.getOrDefault(action.list(), List.of());
            if (action instanceof Append append) {
                var place = order.indexOf(append.value());
                if (place >= 0 && !endsWith(order.subList(0, place), appended))
                    return Optional.of("its appends are not together and in order in " + order);
                appended.add(append.value());
            } else if (action instanceof Read(var list, var values)) {
                if (!order.subList(0, values.size()).equals(values)) return Optional.of("another has read " + order);
                if (!endsWith(values, appended)) return Optional.of("it misses its own appends");
                var found = values.size() - appended.size();
                if (found > 0 && writer(list, found - 1) == n) return Optional.of("it reads what it appends later");
                if (found > 0) before(writer(list, found - 1), n);
                for (var next : appendersTo(list, found)) before(n, next);
            }
        }
        return Optional.empty();
    }

    private static boolean endsWith(List<Long> values, List<Long> end) {
        return values.size() >= end.size()
                && values.subList(values.size() - end.size(), values.size()).equals(end);
    }

    private int writer(int list, int place) {
        return writers.getOrDefault(
                new Append(list, orders.getOrDefault(list, List.of()).get(place)), -1);
    }

    /// Who has appended to a list of this length; after the longest read, all whose values nobody has read.
    private List<Integer> appendersTo(int list, int length) {
        var order = orders.getOrDefault(list, List.of());
        if (length < order.size()) return List.of(writer(list, length));
        var read = new HashSet<>(order);
        return writers.entrySet().stream()
                .filter(each -> each.getKey().list() == list
                        && !read.contains(each.getKey().value()))
                .map(Map.Entry::getValue)
                .toList();
    }

    private void before(int first, int second) {
        if (first != second) graph.before(first, second);
    }
}
