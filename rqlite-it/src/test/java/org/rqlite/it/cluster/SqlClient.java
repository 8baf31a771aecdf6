// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.rqlite.security.Credentials;

/// A client of one node's HTTP API that tells apart what was done, what certainly was not, and what nobody knows.
public final class SqlClient {
    private static final Duration CONNECT_MAX = Duration.ofSeconds(5);
    private static final Duration ANSWER_MAX = Duration.ofSeconds(15);
    private static final Duration NEEDED_ANSWER_MAX = Duration.ofSeconds(60); // of a request that must succeed

    // what a node says only if it has not written, and never will
    private static final Set<String> REFUSALS = Set.of(
            "not leader", "leader not found", "store not ready", "store not open", "stale read", "Service Unavailable");

    private final HttpClient http;
    private final String api;
    private final Credentials user;

    private SqlClient(HttpClient http, String api, Credentials user) {
        this.http = http;
        this.api = api;
        this.user = user;
    }

    /// A client of a node without users and HTTPS, at `host:port`.
    public static SqlClient of(String address) {
        return of(address, List.of());
    }

    /// A client of a node.
    ///
    /// @param address `host:port`
    /// @param flags of the node: with those of [Locks] it speaks HTTPS, and is `admin`
    public static SqlClient of(String address, List<String> flags) {
        var http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NORMAL)
                .connectTimeout(CONNECT_MAX);
        var secure = flags.contains("-http-cert");
        // connecting includes the handshake
        if (secure)
            http.connectTimeout(ANSWER_MAX)
                    .sslContext(Locks.trusting(Path.of(flags.get(flags.indexOf("-http-ca-cert") + 1))));
        var client = new SqlClient(http.build(), (secure ? "https://" : "http://") + address, Credentials.ANONYMOUS);
        return flags.contains("-auth") ? client.as("admin", Locks.PASSWORD) : client;
    }

    /// The same as another user.
    public SqlClient as(String name, String password) {
        return new SqlClient(http, api, new Credentials(name, password));
    }

    /// Writes.
    ///
    /// @param statements a JSON array as of `/db/execute`
    /// @param transaction all or none
    public Answer write(String statements, boolean transaction) {
        return answer(post(transaction ? "/db/execute?transaction" : "/db/execute", statements));
    }

    /// Writes one statement.
    ///
    /// @param parameters numbers, or texts without quotes and backslashes
    public Answer write(String sql, Object... parameters) {
        return write("[" + statement(sql, parameters) + "]", false);
    }

    /// Reads.
    public Answer read(ReadLevel level, String sql) {
        return answer(get(queryPath(level, sql)));
    }

    /// Writes one statement, which must succeed.
    public void execute(String sql, Object... parameters) {
        var answer = answer(patiently(post("/db/execute", "[" + statement(sql, parameters) + "]")));
        if (!answer.isGood()) throw new AssertionError(api + ": " + sql + ": " + answer);
    }

    /// Reads at the level `linearizable`, which must succeed; the values are text.
    public List<List<String>> query(String sql) {
        return query(sql, ReadLevel.LINEARIZABLE);
    }

    /// Reads what must succeed; the values are text.
    public List<List<String>> query(String sql, ReadLevel level) {
        if (answer(patiently(get(queryPath(level, sql)))).only() instanceof Answer.Result.Found(var rows)) return rows;
        throw new AssertionError("no rows: " + sql);
    }

    /// The answer to a query, as it arrives.
    public InputStream stream(String sql) throws IOException {
        return send(patiently(get(queryPath(ReadLevel.WEAK, sql))), HttpResponse.BodyHandlers.ofInputStream())
                .body();
    }

    /// Whether `/readyz` answers with 200.
    public boolean ready() {
        return status("/readyz") == 200;
    }

    /// The status of the answer to a GET; 0 if there is no answer.
    public int status(String path) {
        return ask(get(path)).map(HttpResponse::statusCode).orElse(0);
    }

    /// The body of the answer to a GET, which must be answered.
    public String body(String path) {
        return needed(get(path)).body();
    }

    /// The answer to a POST, which must be answered.
    public HttpResponse<String> send(String path, String json) {
        return needed(post(path, json));
    }

    private HttpResponse<String> needed(HttpRequest request) {
        return ask(patiently(request)).orElseThrow(() -> new AssertionError("no answer to " + request));
    }

    private static HttpRequest patiently(HttpRequest request) {
        return HttpRequest.newBuilder(request, (_, _) -> true)
                .timeout(NEEDED_ANSWER_MAX)
                .build();
    }

    private static String queryPath(ReadLevel level, String sql) {
        return "/db/query?" + level.parameter() + "&q=" + encoded(sql);
    }

    /// One statement as JSON.
    static String statement(String sql, Object... parameters) {
        var text = new StringBuilder("[\"")
                .append(sql.replace("\\", "\\\\").replace("\"", "\\\""))
                .append('"');
        for (var parameter : parameters) {
            text.append(',').append(parameter instanceof Number ? parameter : "\"" + parameter + "\"");
        }
        return text.append(']').toString();
    }

    static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    public HttpRequest.Builder request(String path) {
        var request = HttpRequest.newBuilder(URI.create(api + path)).timeout(ANSWER_MAX);
        return user.isAnonymous() ? request : request.header("Authorization", user.header());
    }

    /// The status of an answer, a blank, and its body.
    ///
    /// @param line method and path
    String told(String line, HttpRequest.BodyPublisher body) {
        var words = line.split(" ", 2);
        var answer = ask(request(words[1]).method(words[0], body).build())
                .orElseThrow(() -> new AssertionError("no answer to " + line));
        return answer.statusCode() + " " + answer.body().strip();
    }

    public String told(String line, String body) {
        return told(line, HttpRequest.BodyPublishers.ofString(body));
    }

    public HttpRequest get(String path) {
        return request(path).build();
    }

    HttpRequest post(String path, String json) {
        return request(path)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json))
                .build();
    }

    /// What the node says, whatever it is; empty if it says nothing.
    public Optional<HttpResponse<String>> ask(HttpRequest request) {
        try {
            return Optional.of(send(request, HttpResponse.BodyHandlers.ofString()));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private Answer answer(HttpRequest request) {
        try {
            return answer(send(request, HttpResponse.BodyHandlers.ofString()));
        } catch (ConnectException | HttpConnectTimeoutException e) {
            return new Answer.Refused("no connection: " + e.getMessage());
        } catch (IOException e) {
            return new Answer.Unknown("no answer: " + e);
        }
    }

    private <T> HttpResponse<T> send(HttpRequest request, HttpResponse.BodyHandler<T> body) throws IOException {
        try {
            return http.send(request, body);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }

    static Answer answer(HttpResponse<String> response) {
        var body = response.body().strip();
        if (response.statusCode() != 200) return failed(body);
        var json = Json.parse(body);
        if (json.at("error").isPresent()) return failed(json.at("error").text());
        if (!json.at("results").isPresent()) return new Answer.Unknown("no results: " + body);
        return new Answer.Done(
                json.at("results").list().stream().map(SqlClient::result).toList());
    }

    private static Answer failed(String text) {
        return REFUSALS.contains(text) ? new Answer.Refused(text) : new Answer.Unknown(text);
    }

    private static Answer.Result result(Json result) {
        if (result.at("error").isPresent()) {
            return new Answer.Result.Failed(result.at("error").text());
        }
        if (!result.at("columns").isPresent()) {
            return new Answer.Result.Changed(
                    Math.max(0, result.at("rows_affected").number()));
        }
        var rows = new ArrayList<List<String>>();
        for (var row : result.at("values").list()) {
            rows.add(row.list().stream().map(Json::text).toList());
        }
        return new Answer.Result.Found(rows);
    }
}
