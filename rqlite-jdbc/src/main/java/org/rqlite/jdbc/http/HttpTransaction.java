// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.http;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.rqlite.jdbc.json.MalformedJsonException;
import org.rqlite.jdbc.settings.Address;
import org.rqlite.jdbc.transport.Exchange;
import org.rqlite.jdbc.transport.Failures;
import org.rqlite.jdbc.transport.Limits;
import org.rqlite.jdbc.transport.NodeTransaction;
import org.rqlite.jdbc.transport.Receipt;
import org.rqlite.jdbc.transport.Step;

/// One transaction at `/db/tx`.
final class HttpTransaction implements NodeTransaction {
    private static final String PATH = "/db/tx";
    private static final byte[] NO_BODY = new byte[0];
    // After this much silence the transaction is in nobody's way, so a longer wait would gain little.
    private static final Duration RELEASE_MAX = Duration.ofSeconds(1);

    private final Client client;
    private final Function<Duration, Limits> limits;
    private final Beginning beginning;
    private String id = ""; // while the node may hold it
    private @Nullable Address asked; // last
    private int calls;
    private State state = State.READY;
    private List<Receipt> receipts = List.of();
    private String name = "";

    /// What the first call says.
    ///
    /// @param parameters that the settings give
    record Beginning(Mode mode, long lastInsertId, String parameters) {}

    /// @param limits of a call with a timeout
    HttpTransaction(Client client, Function<Duration, Limits> limits, Beginning beginning) {
        this.client = client;
        this.limits = limits;
        this.beginning = beginning;
    }

    @Override
    public Exchange exchange(List<Step> steps, Duration timeout, boolean streamed) {
        return new TransactionExchange(client, this, steps, limits.apply(timeout), streamed);
    }

    @Override
    public State state() {
        return state;
    }

    @Override
    public List<Receipt> receipts() {
        return receipts;
    }

    @Override
    public String name() {
        return name;
    }

    boolean hasBegun() {
        return calls > 0;
    }

    boolean onlyReads() {
        return beginning.mode() == Mode.READ;
    }

    /// What the body of the next call says; zero if nothing.
    long lastInsertId() {
        return hasBegun() ? 0 : beginning.lastInsertId();
    }

    /// The node for a later call. Any node passes it on, but the transaction's own is the nearest.
    Address node() {
        return onlyReads() && asked != null ? asked : client.choose(false);
    }

    /// Notes that a call is on its way, and returns its request line up to the timeouts.
    String sending(Address node) {
        state = State.BROKEN;
        asked = node;
        if (hasBegun()) return "POST " + PATH + "/" + id + "?call=" + (calls + 1);
        return "POST " + PATH + "?mode=" + beginning.mode().name().toLowerCase(Locale.ROOT) + "&"
                + beginning.parameters();
    }

    /// Notes the beginning of streamed rows.
    void streaming(Receipt begun) {
        receipts = List.of(begun);
    }

    /// Notes the end of an answer.
    void answered(Answer answer, List<Receipt> told) throws IOException {
        if (!answer.transaction().matches("[0-9A-Za-z]{0,200}")) throw new MalformedJsonException("a transaction");
        id = answer.transaction();
        if (!id.isEmpty()) name = id;
        calls++;
        receipts = told;
        state = id.isEmpty() ? State.ENDED : State.READY;
    }

    /// Notes that a call has failed as a whole.
    void refused(Refusal refusal) {
        // a node below feature level 5 keeps the writes of a call whose results were too large
        var mayRemain = refusal.code().equals("too_large") && !onlyReads();
        if (refusal.endsTransaction()) id = "";
        if (refusal.code().equals("failed")) state = State.ENDED;
        else if (refusal.status() != 200 && refusal.didNothing() && !mayRemain) state = State.READY;
    }

    @Override
    public OptionalLong commit() throws SQLException {
        if (!hasBegun()) return OptionalLong.empty();
        state = State.BROKEN;
        var commit = new Commit(limits.apply(Duration.ZERO).withoutQueryTimeout());
        var rowid = commit.tries.run(commit::send);
        if (commit.failure != null) throw commit.failure;
        return rowid;
    }

    /// All tries of a commit.
    private final class Commit {
        private final Limits ends;
        private final Tries tries;
        private @Nullable String key;
        private @Nullable SQLException failure;
        private final String target = "POST " + PATH + "/" + id + "/commit?calls=" + calls;

        Commit(Limits ends) {
            this.ends = ends;
            this.tries = new Tries(client, ends, false);
        }

        OptionalLong send(Link link) throws IOException {
            if (key == null) key = client.keys().next();
            var rowid = OptionalLong.empty();
            try {
                var vigil = new Vigil(client, link, ends, Optional.empty());
                var answer = client.answer(link, link.send(target, client.headers(key), NO_BODY, vigil));
                var item = answer.next().orElseThrow(() -> new MalformedJsonException("a result"));
                answer.finish();
                item.failure().ifPresent(text -> failure = Failures.ofStatement(text, item.failureCode(), ends.stop()));
                rowid = item.rowid();
                id = "";
            } catch (Refusal e) {
                if (e.code().equals("key_expired")) key = null; // no try follows if one is in doubt (J1)
                // An earlier try may still find the transaction open, so only a later answer can end the doubt (J8).
                if (e.code().equals("busy") && tries.isInDoubt()) throw new IOException(e.getMessage(), e);
                if (!e.endsTransaction()) throw e;
                failure = Errors.refused(e, link.node(), ends.stop());
                id = "";
            }
            client.links().release(link);
            return rowid;
        }
    }

    @Override
    public void release(boolean succeeded) {
        state = State.BROKEN;
        if (id.isEmpty()) return;
        var target = succeeded ? "POST " + PATH + "/" + id + "/commit" : "DELETE " + PATH + "/" + id;
        id = "";
        var interrupted = Thread.interrupted(); // a rollback usually follows an interrupt
        var ends = new Limits(client.links()::isClosed, Duration.ZERO, RELEASE_MAX);
        Link link = null;
        try {
            link = client.take(node(), ends);
            var answer = client.answer(
                    link,
                    link.send(target, client.headers(client.keys().next()), NO_BODY, silentNanos -> ends.check()));
            if (answer.next().isPresent()) answer.finish();
        } catch (IOException e) {
            // the node ends a silent transaction by itself
        } finally {
            if (link != null) client.links().release(link);
            if (interrupted) Thread.currentThread().interrupt();
        }
    }
}
