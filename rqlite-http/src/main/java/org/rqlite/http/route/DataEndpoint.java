// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.route;

import io.helidon.http.Header;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.rqlite.api.CommitUnknownException;
import org.rqlite.api.Database;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.Exact;
import org.rqlite.api.FeedRefusedException;
import org.rqlite.api.Feeds;
import org.rqlite.api.InvalidDatabaseException;
import org.rqlite.api.LeaderNotFoundException;
import org.rqlite.api.NotLeaderException;
import org.rqlite.api.NotOpenException;
import org.rqlite.api.NotReadyException;
import org.rqlite.api.OverloadedException;
import org.rqlite.api.RefusedException;
import org.rqlite.api.Request;
import org.rqlite.api.RequestTooLargeException;
import org.rqlite.api.Served;
import org.rqlite.api.SinkClosedException;
import org.rqlite.api.StaleReadException;
import org.rqlite.api.Statement;
import org.rqlite.api.TextEncoding;
import org.rqlite.api.TransactionCall;
import org.rqlite.api.TransactionFailedException;
import org.rqlite.http.guard.ClientWatch;
import org.rqlite.http.json.JsonWriter;
import org.rqlite.http.params.ExactBody;
import org.rqlite.http.params.RequestFault;
import org.rqlite.http.params.StatementParser;
import org.rqlite.http.result.AnswerWriter;
import org.rqlite.http.result.ExactWriter;
import org.rqlite.http.result.ResultForm;
import org.rqlite.http.result.ResultWriter;

/// `/db/execute`, `/db/query`, `/db/request` and `/db/statements`.
final class DataEndpoint {
    private static final String TEXT = "text/plain";
    private static final String QUALIFIED = "qualify_columns";

    private final Database database;
    private final Redirects redirects;
    private final ServedBy servedBy;
    private final HttpCounters counters;

    DataEndpoint(Database database, Redirects redirects, ServedBy servedBy, HttpCounters counters) {
        this.database = database;
        this.redirects = redirects;
        this.servedBy = servedBy;
        this.counters = counters;
    }

    void execute(Exchange exchange) {
        run(exchange, Request.Kind.EXECUTE, posted(exchange, true));
    }

    void query(Exchange exchange) {
        run(exchange, Request.Kind.QUERY, queried(exchange));
    }

    private static List<Statement> queried(Exchange exchange) {
        if (!exchange.isGet()) return posted(exchange, true);
        return exchange.parameters().query().map(Statement::of).map(List::of).orElse(List.of());
    }

    /// Answers on this node, from one state of its database, and tells where a feed continues that state.
    void queryWithPosition(Exchange exchange, Feeds feeds) {
        var request = request(exchange, Request.Kind.QUERY, queried(exchange), Optional.empty());
        answer(exchange, CommonHeaders.JSON, json -> {
            var start = System.nanoTime();
            var results = new ResultWriter(json, form(exchange, request.kind()), _ -> {});
            try {
                var position = exchange.watched(ClientWatch.Work.READ, () -> feeds.query(request, results));
                results.end(position, System.nanoTime() - start);
            } catch (FeedRefusedException e) {
                throw new RequestFault(ChangesEndpoint.status(e), String.valueOf(e.getMessage()));
            } catch (DatabaseException e) {
                throw new RequestFault(Faults.status(e), message(e));
            } catch (SinkClosedException e) {
                throw results.fault()
                        .<RuntimeException>map(RequestFault::ofServer)
                        .orElse(e);
            }
        });
    }

    void request(Exchange exchange) {
        run(exchange, Request.Kind.REQUEST, posted(exchange, false));
    }

    /// @param mayWrite whether the client has the permission
    void statements(Exchange exchange, boolean mayWrite) {
        exact(
                exchange,
                ExactBody.parse(exchange.body(), ExactBody.Use.ALONE, exchange.memory()::use),
                mayWrite,
                Optional.empty());
    }

    /// Runs a request in the exact form.
    ///
    /// @param call present if it is part of a transaction
    void exact(Exchange exchange, ExactBody body, boolean mayWrite, Optional<TransactionCall> call) {
        var kind = mayWrite && !body.readOnly() ? Request.Kind.REQUEST : Request.Kind.QUERY;
        var exact = new Exact(
                body.exact().lastInsertId(),
                body.exact().rowsMax(),
                body.exact().describes(),
                call);
        var request = request(exchange, kind, body.statements(), Optional.of(exact));
        if (call.isEmpty() && !isEmpty(request) && redirects.answers(exchange, request)) return;
        answer(exchange, CommonHeaders.JSON, json -> {
            var results = exactWriter(exchange, json);
            call.ifPresent(results::answers);
            var fault = write(exchange, request, results);
            if (fault.isPresent() && results.end(fault.get())) {
                exchange.status(Faults.status(fault.get()));
                exchange.header(Faults.header(fault.get()));
            }
        });
    }

    private ExactWriter exactWriter(Exchange exchange, JsonWriter json) {
        return new ExactWriter(
                json,
                exchange.parameters().has("timings"),
                address -> exchange.header(servedBy.other(address)),
                () -> new ExactWriter.Whereabouts(database.keyIndex().orElse(0), redirects.leaderUrl()));
    }

    /// Answers that the key of a request cannot be used, in the same way on all routes.
    void refuseKey(Exchange exchange, DatabaseException fault) {
        exchange.status(Faults.status(fault));
        exchange.header(Faults.header(fault));
        exchange.json(json -> exactWriter(exchange, json).end(fault));
    }

    /// Runs an SQL text that is to be loaded, as one statement of a client that executes it.
    void load(Exchange exchange, String text) {
        var parameters = exchange.parameters();
        var request = new Request(
                Request.Kind.EXECUTE,
                List.of(Statement.of(text)),
                false,
                parameters.readPolicy(Request.Kind.EXECUTE),
                Duration.ZERO,
                parameters.timeout(),
                false,
                parameters.hasTimeout(),
                exchange.origin(),
                Optional.empty(),
                exchange.key());
        var form = new ResultForm(Request.Kind.EXECUTE, false, parameters.has("timings"), false, false);
        answer(exchange, CommonHeaders.TEXT, request, form);
    }

    private static List<Statement> posted(Exchange exchange, boolean textAllowed) {
        var body = exchange.body();
        if (textAllowed && exchange.contentType().startsWith(TEXT)) {
            return List.of(Statement.of(new String(TextEncoding.toUtf8(body), StandardCharsets.UTF_8)));
        }
        return StatementParser.parse(body, exchange.memory()::use);
    }

    private Request request(Exchange exchange, Request.Kind kind, List<Statement> statements, Optional<Exact> exact) {
        counters.received(kind, statements.size());
        var parameters = exchange.parameters();
        var alone = exact.flatMap(Exact::call).isEmpty();
        var read = alone
                ? parameters.readPolicy(exact.isPresent() ? Request.Kind.QUERY : kind)
                : parameters.transactionPolicy();
        return new Request(
                kind,
                statements,
                alone && parameters.has("transaction"),
                read,
                parameters.dbTimeout(),
                parameters.timeout(),
                kind != Request.Kind.EXECUTE && exact.isEmpty() && parameters.has(QUALIFIED),
                parameters.hasTimeout(),
                exchange.origin(),
                exact,
                kind == Request.Kind.QUERY && exact.isEmpty() ? Optional.empty() : exchange.key());
    }

    private void run(Exchange exchange, Request.Kind kind, List<Statement> statements) {
        var request = request(exchange, kind, statements, Optional.empty());
        if (!isEmpty(request) && redirects.answers(exchange, request)) return;
        answer(exchange, CommonHeaders.JSON, request, form(exchange, kind));
    }

    private static ResultForm form(Exchange exchange, Request.Kind kind) {
        var parameters = exchange.parameters();
        return new ResultForm(
                kind,
                parameters.has("associative"),
                parameters.has("timings"),
                parameters.has("blob_array"),
                parameters.has("raft_index"));
    }

    private void answer(Exchange exchange, Header type, Request request, ResultForm form) {
        answer(exchange, type, json -> {
            var start = System.nanoTime();
            var empty = json.mark();
            var results = new ResultWriter(json, form, address -> exchange.header(servedBy.other(address)));
            write(exchange, request, results).ifPresent(fault -> {
                if (!json.reset(empty)) throw new SinkClosedException("an answer failed after its first part was sent");
                exchange.header(Faults.header(fault));
                if (fault.code().isOfKey()) {
                    exchange.status(Faults.status(fault));
                    exchange.header(CommonHeaders.JSON);
                    exactWriter(exchange, json).end(fault);
                    return;
                }
                var refusal = refusal(fault);
                if (refusal.isPresent()) throw refusal.get();
                results.end(message(fault), System.nanoTime() - start);
            });
        });
    }

    private void answer(Exchange exchange, Header type, Consumer<JsonWriter> document) {
        exchange.settleBody();
        exchange.header(type);
        exchange.header(servedBy.self()); // before anything is sent; taken back if the whole fails
        var stream = exchange.stream();
        var answered = false;
        try {
            var bytes = exchange.writer(stream);
            document.accept(new JsonWriter(bytes, exchange.parameters().has("pretty")));
            exchange.complete(stream, bytes);
            answered = true;
        } catch (RequestFault e) {
            if (!stream.isStarted()) throw e;
            throw exchange.abandon(stream); // too late to be told
        } catch (SinkClosedException _) { // the client is gone or too slow, or an error came too late to be told
            throw exchange.abandon(stream);
        } finally {
            if (!answered && stream.isStarted()) exchange.abandon(stream);
        }
    }

    /// @return why the request was not served, which the answer does not tell yet
    private Optional<DatabaseException> write(Exchange exchange, Request request, AnswerWriter results) {
        var start = System.nanoTime();
        try {
            results.end(serve(exchange, request, results), System.nanoTime() - start);
            return Optional.empty();
        } catch (DatabaseException e) {
            exchange.withoutHeader(servedBy.self());
            if (e instanceof LeaderNotFoundException) counters.leaderNotFound();
            Access.checkLeader(
                    e,
                    switch (request.kind()) {
                        case EXECUTE -> "Execute";
                        case QUERY -> "query";
                        case REQUEST -> "Request";
                    });
            return Optional.of(e);
        } catch (RequestFault e) {
            exchange.withoutHeader(servedBy.self());
            throw e;
        } catch (SinkClosedException e) {
            exchange.withoutHeader(servedBy.self());
            throw results.fault().<RuntimeException>map(RequestFault::ofServer).orElse(e);
        }
    }

    private Served serve(Exchange exchange, Request request, AnswerWriter results) {
        if (isEmpty(request)) return Served.LOCALLY;
        var work = request.kind() == Request.Kind.QUERY ? ClientWatch.Work.READ : ClientWatch.Work.WRITE;
        return exchange.watched(work, () -> database.run(request, results));
    }

    private static boolean isEmpty(Request request) {
        if (request.call().isPresent()) return false;
        for (var statement : request.statements()) if (!statement.sql().isEmpty()) return false;
        return true;
    }

    /// The HTTP error of a request that was not served; empty if it is told within the envelope.
    private static Optional<RequestFault> refusal(DatabaseException fault) {
        return switch (fault) {
            case NotLeaderException _, LeaderNotFoundException _, OverloadedException _ ->
                Optional.of(new RequestFault(503, message(fault)));
            case RequestTooLargeException _ -> Optional.of(new RequestFault(413, message(fault)));
            case CommitUnknownException _,
                    NotOpenException _,
                    NotReadyException _,
                    InvalidDatabaseException _,
                    RefusedException _,
                    StaleReadException _,
                    TransactionFailedException _ -> Optional.empty();
        };
    }

    private static String message(DatabaseException fault) {
        return String.valueOf(fault.getMessage());
    }
}
