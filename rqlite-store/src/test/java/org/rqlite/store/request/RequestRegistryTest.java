// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.request;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.rqlite.api.Origin;
import org.rqlite.api.Parameter;
import org.rqlite.api.ReadPolicy;
import org.rqlite.api.Request;
import org.rqlite.api.RunningRequests.Entry;
import org.rqlite.api.Statement;
import org.rqlite.api.Value;
import org.rqlite.engine.sqlite.Cancellation;
import org.rqlite.store.peer.Greeting;
import org.rqlite.store.peer.RequestHandle;
import org.rqlite.testkit.TakenLog;

/// The list of running requests, and the log of slow ones.
class RequestRegistryTest {
    private static final Greeting SELF = OtherNode.greeting("a-b:4002");
    private static final long SECOND = 1_000_000_000;

    private final RequestRegistry registry = new RequestRegistry(SELF, new SlowLog(Duration.ZERO));

    @Test
    void listsTheOldestRequestsWithTextsOfBoundedLength() {
        var request = request("x".repeat(TrackedRequest.SQL_LENGTH_MAX - 1) + "\uD83D\uDE00", "u".repeat(500));
        for (var n = 1; n <= RequestRegistry.LISTED_MAX + 5; n++)
            registry.add(SELF, request, new RequestHandle(n, new Cancellation()));

        var listing = registry.list();

        assertThat(listing.total()).isEqualTo(105);
        assertThat(listing.oldest())
                .hasSize(100)
                .isSortedAccordingTo(Comparator.comparing(Entry::age).reversed());
        assertThat(listing.oldest().getFirst().sql()).isEqualTo("x".repeat(999) + "...");
        assertThat(listing.oldest().getFirst().origin().user()).isEqualTo("u".repeat(128) + "...");
    }

    @Test
    void anIdNamesItsNodeAndChangesWithEachStart() {
        var restarted = new Greeting(Greeting.PROTOCOL, SELF.cluster(), SELF.member(), 2, false, 1, 0);

        assertThat(TrackedRequest.nodeOf(tracked(SELF, "S").id())).contains("a-b:4002");
        assertThat(tracked(restarted, "S").id()).isNotEqualTo(tracked(SELF, "S").id());
        assertThat(TrackedRequest.nodeOf("7")).isEmpty();
    }

    @Test
    void aSlowRequestGetsOneLineWithoutParameterValues() {
        try (var log = new TakenLog(SlowLog.class.getName())) {
            var request = tracked(SELF, "SELECT \"a\",\n?\u001b\u2028\u202e\\");

            new SlowLog(Duration.ofSeconds(2)).ended(request, 2 * SECOND);
            new SlowLog(Duration.ZERO).ended(request, 9 * SECOND);
            new SlowLog(Duration.ofSeconds(2)).ended(request, 3 * SECOND);

            assertThat(log.events().stream().map(TakenLog.Event::text).filter(text -> text.contains(request.id())))
                    .containsExactly("slow request duration=3s id=" + request.id()
                            + " kind=query user=\"mary\" client=\"192.0.2.7\" statements=1"
                            + " sql=\"SELECT \\\"a\\\",\\n?\\" + "u001b\\" + "u2028\\" + "u202e\\\\\"");
        }
    }

    @Test
    void linesBeyondTheRateAreCounted() {
        try (var log = new TakenLog(SlowLog.class.getName())) {
            var slow = new SlowLog(Duration.ofSeconds(1));

            for (var n = 0; n < 747; n++) slow.ended(tracked(SELF, "FIRST"), 2 * SECOND);
            slow.look(12 * SECOND);
            slow.ended(tracked(SELF, "SECOND"), 12 * SECOND);

            var texts = log.events().stream().map(TakenLog.Event::text).toList();
            assertThat(texts).filteredOn(text -> text.contains("FIRST")).hasSize(10);
            assertThat(texts).filteredOn(text -> text.contains("SECOND")).hasSize(1);
            assertThat(texts).containsOnlyOnce("too many slow requests to log each one suppressed=737");
        }
    }

    private static TrackedRequest tracked(Greeting node, String sql) {
        return new TrackedRequest(node, 7, request(sql, "mary"), new Cancellation(), 0);
    }

    private static Request request(String sql, String user) {
        var statements = List.of(new Statement(sql, List.of(new Parameter("p", new Value.Text("secret")))));
        var origin = new Origin(user, "192.0.2.7");
        var timeout = Duration.ofSeconds(1);
        return new Request(
                Request.Kind.QUERY,
                statements,
                false,
                ReadPolicy.DEFAULT,
                Duration.ZERO,
                timeout,
                false,
                false,
                origin);
    }
}
