// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.rqlite.api.Bytes;
import org.rqlite.it.cluster.Json;

/// The token service and the JSON API of Google Cloud Storage, for one bucket `b`. It checks signatures, ranges and
/// CRCs, and has two names on a page.
final class GcsMock implements AutoCloseable {
    private static final String OBJECTS = "/storage/v1/b/b/o";
    private static final int GRAIN = 256 << 10;

    /// What happens to the next parts of an upload.
    enum Mishap {
        NONE,
        UNAVAILABLE,
        KEEPS_LESS,
        ANSWER_LOST,
        TOKEN_EXPIRES,
        BYTE_CHANGED
    }

    final Queue<Mishap> mishaps = new ConcurrentLinkedQueue<>();
    final AtomicInteger tokens = new AtomicInteger();

    private record Item(Bytes bytes, String sum, Instant time) {
        String generation() {
            return time.getEpochSecond() + "" + time.getNano();
        }
    }

    // all of it belongs to the server's one thread
    private final TreeMap<String, Item> items = new TreeMap<>();
    private final ByteArrayOutputStream received = new ByteArrayOutputStream();
    private Json announced;

    private final KeyPair keys;
    private final HttpServer server;

    GcsMock() throws IOException, GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(1024);
        keys = generator.generateKeyPair();
        server = Http.serve(this::serve);
    }

    String endpoint() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    Path keyFile(Path file) throws IOException {
        var key = Base64.getMimeEncoder()
                .encodeToString(keys.getPrivate().getEncoded())
                .replace("\r\n", "\\n");
        return Files.writeString(
                file,
                Rqlited.json("{'type': 'service_account', 'client_email': 'a@b.test', 'token_uri': '" + endpoint()
                        + "/token', 'private_key': '-----BEGIN PRIVATE KEY-----\\n" + key
                        + "\\n-----END PRIVATE KEY-----\\n'}"));
    }

    private void serve(HttpExchange exchange) throws IOException {
        var path = exchange.getRequestURI().getRawPath();
        var query = Http.fields(exchange.getRequestURI().getRawQuery());
        var body = exchange.getRequestBody().readAllBytes();
        if (path.equals("/token")) token(exchange, Http.fields(new String(body, UTF_8)));
        else if (!("Bearer token-" + tokens).equals(exchange.getRequestHeaders().getFirst("Authorization")))
            refuse(exchange, 401, "Invalid Credentials");
        else if (path.equals("/session")) part(exchange, body);
        else if (path.equals("/upload" + OBJECTS)) upload(exchange, query, body);
        else if (path.equals(OBJECTS)) list(exchange, query);
        else if (path.matches(OBJECTS + "/[^/]+")) object(exchange, query);
        else refuse(exchange, 404, "The specified bucket does not exist.");
    }

    private void token(HttpExchange exchange, Map<String, String> form) throws IOException {
        var parts = form.get("assertion").split("\\.", -1);
        var claims = Json.parse(new String(Base64.getUrlDecoder().decode(parts[1]), UTF_8));
        try {
            var signature = Signature.getInstance("SHA256withRSA");
            signature.initVerify(keys.getPublic());
            signature.update((parts[0] + "." + parts[1]).getBytes(UTF_8));
            var good = signature.verify(Base64.getUrlDecoder().decode(parts[2]))
                    && form.get("grant_type").equals("urn:ietf:params:oauth:grant-type:jwt-bearer")
                    && claims.at("iss").text().equals("a@b.test")
                    && claims.at("aud").text().equals(endpoint() + "/token")
                    && claims.at("exp").number() > Instant.now().getEpochSecond();
            if (good)
                answer(exchange, 200, "{'access_token': 'token-" + tokens.incrementAndGet() + "', 'expires_in': 3599}");
            else answer(exchange, 400, "{'error': 'invalid_grant', 'error_description': 'Invalid JWT'}");
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    private void upload(HttpExchange exchange, Map<String, String> query, byte[] body) throws IOException {
        if (query.get("uploadType").equals("media")) {
            items.put(query.get("name"), new Item(Bytes.copyOf(body), "", Instant.now()));
        } else {
            announced = Json.parse(new String(body, UTF_8));
            received.reset();
            exchange.getResponseHeaders().set("Location", endpoint() + "/session");
        }
        answer(exchange, 200, "{}");
    }

    private void part(HttpExchange exchange, byte[] body) throws IOException {
        var mishap = Objects.requireNonNullElse(mishaps.poll(), Mishap.NONE);
        var range = Stream.of(
                        exchange.getRequestHeaders().getFirst("Content-Range").split("[ /-]"))
                .skip(1)
                .mapToInt(Integer::parseInt)
                .toArray();
        var known = received.size() - range[0];
        if (known < 0
                || range[0] + body.length != range[1] + 1
                || (range[1] + 1 < range[2] && body.length % GRAIN != 0)) {
            refuse(exchange, 400, "Invalid range");
            return;
        }
        if (mishap == Mishap.BYTE_CHANGED) body[0]++;
        if (mishap == Mishap.TOKEN_EXPIRES) tokens.incrementAndGet();
        if (mishap != Mishap.UNAVAILABLE)
            received.write(body, known, mishap == Mishap.KEEPS_LESS ? GRAIN : body.length - known);
        exchange.getResponseHeaders().set("Range", "bytes=0-" + (received.size() - 1));
        if (mishap == Mishap.UNAVAILABLE) refuse(exchange, 503, "Backend Error");
        else if (mishap == Mishap.ANSWER_LOST) throw new IOException("the server cuts the connection");
        else if (received.size() < range[2]) answer(exchange, 308, "");
        else finish(exchange);
    }

    private void finish(HttpExchange exchange) throws IOException {
        var crc = new CRC32C();
        crc.update(received.toByteArray());
        if (ByteBuffer.wrap(Base64.getDecoder().decode(announced.at("crc32c").text()))
                        .getInt()
                != (int) crc.getValue()) {
            refuse(exchange, 400, "Provided CRC32C does not match");
            return;
        }
        items.put(
                announced.at("name").text(),
                new Item(
                        Bytes.copyOf(received.toByteArray()),
                        announced.at("metadata", "rqlite-sha256").text(),
                        Instant.now()));
        answer(exchange, 200, "{}");
    }

    private void list(HttpExchange exchange, Map<String, String> query) throws IOException {
        var prefix = query.get("prefix");
        var names = items.tailMap(query.getOrDefault("pageToken", "")).keySet().stream()
                .filter(name -> name.startsWith(prefix) && name.indexOf(query.get("delimiter"), prefix.length()) < 0)
                .toList();
        var page =
                names.stream().limit(2).map(name -> "{'name': '" + name + "'}").toList();
        answer(
                exchange,
                200,
                "{'items': " + page + (names.size() > 2 ? ", 'nextPageToken': '" + names.get(2) + "'}" : "}"));
    }

    private void object(HttpExchange exchange, Map<String, String> query) throws IOException {
        var name = exchange.getRequestURI().getPath().substring(OBJECTS.length() + 1);
        var deletes = exchange.getRequestMethod().equals("DELETE");
        var item = deletes ? items.remove(name) : items.get(name);
        if (item == null) refuse(exchange, 404, "No such object");
        else if (deletes) answer(exchange, 204, "");
        else if (query.containsKey("alt")) media(exchange, item, query.get("generation"));
        else
            answer(
                    exchange,
                    200,
                    "{'generation': '" + item.generation() + "', 'timeCreated': '" + item.time()
                            + (item.sum().isEmpty()
                                    ? "'}"
                                    : "', 'metadata': {'rqlite-sha256': '" + item.sum() + "'}}"));
    }

    private static void media(HttpExchange exchange, Item item, String generation) throws IOException {
        var bytes = item.bytes().toArray();
        var range = exchange.getRequestHeaders().getFirst("Range");
        if (generation != null && !generation.equals(item.generation())) {
            refuse(exchange, 404, "No such object");
        } else if (range == null) {
            Http.answer(exchange, 200, bytes);
        } else {
            var from = Integer.parseInt(range.replaceAll("\\D", ""));
            exchange.getResponseHeaders()
                    .set("Content-Range", "bytes " + from + "-" + (bytes.length - 1) + "/" + bytes.length);
            Http.answer(exchange, 206, Arrays.copyOfRange(bytes, from, bytes.length));
        }
    }

    private static void refuse(HttpExchange exchange, int status, String message) throws IOException {
        answer(exchange, status, "{'error': {'message': '" + message + "'}}");
    }

    private static void answer(HttpExchange exchange, int status, String json) throws IOException {
        Http.answer(exchange, status, Rqlited.json(json));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
