// SPDX-License-Identifier: Apache-2.0
package org.rqlite.storage.gcs;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.URI;
import java.nio.charset.CharacterCodingException;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.rqlite.api.TextEncoding;
import org.rqlite.api.net.Web;
import org.rqlite.disco.config.JsonDocument;

/// Sends requests in the name of a service account, again if the trouble may pass.
final class GcsClient {
    private static final int TRIES = 4;
    private static final Duration FIRST_PAUSE = Duration.ofMillis(250);
    private static final Duration REQUEST_MAX = Duration.ofMinutes(5);
    private static final int TOKEN_MARGIN_SECONDS = 120;

    private final Web web = new Web(System.getenv(), "");
    private final URI endpoint;
    private final String keyFile; // read for each token, so that a key can be exchanged
    private volatile String token = "";
    private volatile Instant renewal = Instant.MIN;

    GcsClient(URI endpoint, String keyFile) {
        this.endpoint = endpoint;
        this.keyFile = keyFile;
    }

    /// @param target path and query, encoded
    GcsRequest request(String target) {
        return new GcsRequest(URI.create(endpoint + target));
    }

    /// Sends what may be sent twice.
    ///
    /// @param expected statuses besides those of success
    /// @return the caller closes its body
    GcsRequest.Answer send(GcsRequest request, Set<Integer> expected) throws IOException {
        var answer = persist(request.header("Authorization", "Bearer " + token()));
        if (answer.status() == 401) {
            answer.body().close();
            renewal = Instant.MIN;
            answer = persist(request.header("Authorization", "Bearer " + token()));
        }
        if (answer.status() / 100 == 2 || expected.contains(answer.status())) return answer;
        var cure = switch (answer.status()) {
            case 401, 403 -> ": give the service account the role Storage Object User on the bucket";
            case 404 -> ": create the bucket, or check its name";
            case 407 -> ": check the user and the password in the variable of the proxy";
            default -> "";
        };
        throw new IOException(refusal(answer, "error/message") + cure);
    }

    private String token() throws IOException {
        var now = Instant.now();
        if (now.isBefore(renewal)) return token;
        var answer = persist(ServiceAccount.read(keyFile).tokenRequest(now));
        if (answer.status() != 200) {
            throw new IOException("no access token, " + refusal(answer, "error_description")
                    + ": check the key file and this machine's clock");
        }
        var fields = json(answer.body());
        token = required(fields, "access_token");
        renewal = now.plusSeconds(
                fields.whole("expires_in").orElseThrow(() -> missing("expires_in")) - TOKEN_MARGIN_SECONDS);
        return token;
    }

    private GcsRequest.Answer persist(GcsRequest request) throws IOException {
        for (var tried = 1; ; tried++) {
            try {
                var answer = request.send(web, REQUEST_MAX);
                var status = answer.status();
                if (tried == TRIES || (status != 408 && status != 429 && status < 500)) return answer;
                answer.body().close();
            } catch (IOException e) {
                if (tried == TRIES)
                    throw new IOException(
                            "no answer from " + request.url().getAuthority() + ", " + e
                                    + ": check the endpoint and the network",
                            e);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
            LockSupport.parkNanos(FIRST_PAUSE.toNanos() << (tried - 1));
            if (Thread.currentThread().isInterrupted()) throw new InterruptedIOException("interrupted");
        }
    }

    /// Reads a stream of JSON, and closes it.
    static JsonDocument json(InputStream in) throws IOException {
        try (in) {
            // a page of a list has 1,000 names of 1 KB at most
            return JsonDocument.parse(TextEncoding.decode(in.readNBytes(JsonDocument.CHARACTERS_MAX)))
                    .orElseThrow(() -> new IOException("the content is not valid JSON"));
        } catch (CharacterCodingException _) {
            throw new IOException("the content is not valid JSON");
        }
    }

    static String required(JsonDocument json, String name) throws IOException {
        return json.text(name).orElseThrow(() -> missing(name));
    }

    private static IOException missing(String name) {
        return new IOException(name + " is missing");
    }

    private static String refusal(GcsRequest.Answer answer, String field) {
        var status = "status " + answer.status();
        try {
            return status
                    + json(answer.body())
                            .text(field.split("/"))
                            .map(text -> ", " + text)
                            .orElse("");
        } catch (IOException _) { // a proxy's page
            return status;
        }
    }
}
