// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.route;

import io.helidon.http.Status;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import java.util.function.Supplier;
import org.rqlite.api.BackupSink;
import org.rqlite.api.CommitUnknownException;
import org.rqlite.api.Database;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.DatabaseSource;
import org.rqlite.api.InvalidDatabaseException;
import org.rqlite.api.LeaderNotFoundException;
import org.rqlite.api.Loads;
import org.rqlite.api.NotLeaderException;
import org.rqlite.api.NotOpenException;
import org.rqlite.api.NotReadyException;
import org.rqlite.api.OverloadedException;
import org.rqlite.api.RefusedException;
import org.rqlite.api.Request;
import org.rqlite.api.RequestTooLargeException;
import org.rqlite.api.Served;
import org.rqlite.api.Services;
import org.rqlite.api.StaleReadException;
import org.rqlite.api.TransactionFailedException;
import org.rqlite.http.json.JsonWriter;
import org.rqlite.http.params.RequestFault;
import org.rqlite.http.result.ResultForm;
import org.rqlite.http.result.ResultWriter;

/// `/db/load` and `/boot`: another database, as a file or as SQL text, either of any size, either packed
/// by gzip.
///
/// A file goes through in small pieces, as long texts do; it never stands in memory.
final class LoadEndpoint {
    private static final byte[] DATABASE = "SQLite format".getBytes(StandardCharsets.US_ASCII);
    private static final int BOOT_BYTES_MIN = 32;
    private static final long COPIES = 3; // as text, in the request, and in the log
    private static final String OF_RQLITE = "disallowed pragma";
    private static final String NOT_READY = "store not ready";
    private static final String NOT_LEADER = "not leader";

    private final Supplier<Services> services;
    private final DataEndpoint texts;
    private final Redirects redirects;
    private final ServedBy servedBy;
    private final HttpCounters counters;

    LoadEndpoint(
            Supplier<Services> services,
            DataEndpoint texts,
            Redirects redirects,
            ServedBy servedBy,
            HttpCounters counters) {
        this.services = services;
        this.texts = texts;
        this.redirects = redirects;
        this.servedBy = servedBy;
        this.counters = counters;
    }

    /// Runs SQL texts that are loaded. One that is refused as a whole is a fault: scripts look at the
    /// status.
    ///
    /// @param services do it
    static Database texts(Supplier<Services> services) {
        return (request, results) -> {
            try {
                return services.get().loads().load(request, results);
            } catch (RefusedException e) {
                Access.checkLeader(e, "load");
                if (message(e).equals(OF_RQLITE) || e.code().isOfKey()) throw e; // the first is 200 there
                throw new RequestFault(message(e));
            }
        };
    }

    void load(Exchange exchange) {
        if (exchange.hasBody() && redirects.answers(exchange)) return;
        var bytes = LoadedBytes.open(exchange.bodyStream(Loads.BYTES_MAX), DATABASE.length + 1);
        if (isDatabase(bytes.begin())) {
            answer(exchange, () -> load(exchange, bytes));
            return;
        }
        var text = new LoadedText(bytes);
        var pieces = new ArrayDeque<String>();
        var length = 0L;
        var sizeMax = exchange.bodySizeMax(); // what is longer is run in parts
        for (var more = text.read(); !more.isEmpty(); more = text.read()) {
            exchange.memory().use(COPIES * more.length());
            pieces.add(more);
            length += more.length();
            if (length > sizeMax) {
                var large = new LargeText(pieces, text);
                answer(exchange, () -> exchange.watchedAfter(large, source -> load(exchange, source)));
                return;
            }
        }
        texts.load(exchange, drain(pieces));
    }

    private static String drain(Queue<String> pieces) {
        var whole = String.join("", pieces);
        pieces.clear();
        return whole;
    }

    void boot(Exchange exchange) {
        var bytes = LoadedBytes.open(exchange.bodyStream(Loads.BYTES_MAX), BOOT_BYTES_MIN);
        var begin = bytes.begin();
        if (begin.length < BOOT_BYTES_MIN) throw new RequestFault(503, "EOF");
        if (!isDatabase(begin)) throw new RequestFault(message(new InvalidDatabaseException()));
        try {
            services.get().loads().boot(keyed(exchange, bytes));
        } catch (DatabaseException e) {
            if (!e.code().isOfKey()) throw bootFault(e);
            texts.refuseKey(exchange, e);
            return;
        }
        exchange.empty(Status.OK_200);
    }

    private static boolean isDatabase(byte[] begin) {
        return begin.length > DATABASE.length && Arrays.equals(begin, 0, DATABASE.length, DATABASE, 0, DATABASE.length);
    }

    private Served load(Exchange exchange, DatabaseSource source) {
        var parameters = exchange.parameters();
        return services.get()
                .loads()
                .load(keyed(exchange, source), parameters.timeout(), parameters.hasTimeout(), exchange.origin());
    }

    private static DatabaseSource keyed(Exchange exchange, DatabaseSource source) {
        return exchange.key().map(source::with).orElse(source);
    }

    private void answer(Exchange exchange, Supplier<Served> load) {
        var begun = System.nanoTime();
        Served served;
        try {
            served = load.get();
        } catch (DatabaseException e) {
            Access.checkLeader(e, "load");
            if (!e.code().isOfKey()) throw loadFault(e);
            texts.refuseKey(exchange, e);
            return;
        }
        var elapsed = System.nanoTime() - begun;
        var form = new ResultForm(
                Request.Kind.EXECUTE, false, exchange.parameters().has("timings"), false, false);
        exchange.header(served.servedBy().map(servedBy::other).orElseGet(servedBy::self));
        exchange.document(CommonHeaders.TEXT, bytes -> {
            var json = new JsonWriter(bytes, exchange.parameters().has("pretty"));
            new ResultWriter(json, form, _ -> {}).end(served, elapsed);
        });
    }

    /// As rqlite, which asks whether it is ready before it asks who leads.
    private RequestFault loadFault(DatabaseException fault) {
        return switch (fault) {
            case LeaderNotFoundException _, NotReadyException _ -> {
                if (fault instanceof LeaderNotFoundException) counters.leaderNotFound();
                yield RequestFault.ofServer(NOT_READY);
            }
            case InvalidDatabaseException _ -> new RequestFault(message(fault));
            case RequestTooLargeException _ -> new RequestFault(413, message(fault));
            case OverloadedException _, NotLeaderException _ -> new RequestFault(503, message(fault));
            case CommitUnknownException _,
                    NotOpenException _,
                    RefusedException _,
                    StaleReadException _,
                    TransactionFailedException _ -> RequestFault.ofServer(message(fault));
        };
    }

    private static RequestFault bootFault(DatabaseException fault) {
        return switch (fault) {
            case InvalidDatabaseException _ -> new RequestFault(message(fault));
            case RequestTooLargeException _ -> new RequestFault(413, message(fault));
            case LeaderNotFoundException _, NotLeaderException _ -> new RequestFault(503, NOT_LEADER);
            case CommitUnknownException _,
                    NotOpenException _,
                    NotReadyException _,
                    OverloadedException _,
                    RefusedException _,
                    StaleReadException _,
                    TransactionFailedException _ -> new RequestFault(503, message(fault));
        };
    }

    private static String message(DatabaseException fault) {
        return String.valueOf(fault.getMessage());
    }

    /// A text of which the beginning was read.
    private record LargeText(Queue<String> begin, LoadedText rest) implements DatabaseSource {
        @Override
        public void copyTo(BackupSink sink) {
            while (!begin.isEmpty()) {
                var utf8 = begin.remove().getBytes(StandardCharsets.UTF_8);
                sink.piece(utf8, 0, utf8.length);
            }
            rest.copyTo(sink);
        }
    }
}
