// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;
import org.rqlite.api.net.Web;
import org.rqlite.api.text.GoDuration;
import org.rqlite.shell.failure.ShellException;

/// Sends one request to one URL as the user, and follows redirects. Any thread.
public final class Http {
    private static final int REDIRECTS_MAX = 21;
    private static final int UPLOAD_BYTES_MIN = 1 << 16;
    private static final Set<Integer> REDIRECTS = Set.of(301, 307, 308);

    private final Web web;
    private final String authorization;

    /// No byte of the request has left.
    static final class NotSentException extends IOException {
        private static final long serialVersionUID = 1L;

        NotSentException(IOException cause) {
            super(ShellException.reason(cause), cause);
        }
    }

    /// The connection has ended during an upload, which therefore has no effect.
    static final class CutOffException extends IOException {
        private static final long serialVersionUID = 1L;

        CutOffException(IOException cause) {
            super(ShellException.reason(cause), cause);
        }
    }

    /// @param login `user:password`, or empty
    public Http(Web web, String login) {
        this.web = web;
        this.authorization =
                login.isEmpty() ? "" : "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8));
    }

    /// @param base ends with a slash
    /// @param key the idempotency key, or empty
    Response send(String base, Request request, String key, Patience patience) throws IOException {
        return patience.await(() -> {
            var url = new URI(base + request.target());
            for (int i = 0; i <= REDIRECTS_MAX; i++) {
                var response = exchange(url, request, key, patience);
                if (!REDIRECTS.contains(response.status())) return response;
                response.close();
                var next = url.resolve(new URI(response.header("Location")));
                if (dropsTls(url.toString(), next.toString()))
                    throw new ShellException("the redirect to " + next + " is not followed, because it has no TLS");
                url = next;
            }
            throw new ShellException("more than " + REDIRECTS_MAX + " redirects, the last to " + url);
        });
    }

    /// Whether the password would leave TLS on the way from one URL to another (H3).
    static boolean dropsTls(String from, String to) {
        return from.regionMatches(true, 0, "https:", 0, 6) && !to.regionMatches(true, 0, "https:", 0, 6);
    }

    static Patience atMost(Duration limit) {
        return silentNanos -> {
            if (silentNanos > limit.toNanos()) throw new IOException("no answer within " + GoDuration.format(limit));
        };
    }

    private Response exchange(URI url, Request request, String key, Patience patience) throws Exception {
        var connection = connect(url, request, key);
        if (connection.getDoOutput()) {
            try (var in = request.body().source().call();
                    var out = connection.getOutputStream()) {
                in.transferTo(out);
            } catch (IOException e) {
                if (request.kind() != Request.Kind.ACTION || request.body().size() < UPLOAD_BYTES_MIN) throw e;
                return refusalOf(url, request, patience).orElseThrow(() -> new CutOffException(e));
            }
        }
        return new Response(connection, patience);
    }

    /// The JDK drops an answer that comes before the end of the body, so the node is asked again with an empty one.
    private Optional<Response> refusalOf(URI url, Request upload, Patience patience) throws Exception {
        try (var response = exchange(url, Request.post(upload.kind(), upload.target(), ""), "", patience)) {
            var aboutTheBody = response.status() <= 400 || response.message().equals("EOF");
            return aboutTheBody ? Optional.empty() : Optional.of(response);
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private HttpURLConnection connect(URI url, Request request, String key) throws NotSentException {
        try {
            var connection = web.open(url);
            connection.setReadTimeout(0); // the patience decides
            connection.setRequestMethod(request.method());
            if (!authorization.isEmpty()) connection.setRequestProperty("Authorization", authorization);
            if (!key.isEmpty()) connection.setRequestProperty("Idempotency-Key", key);
            if (!request.method().equals("GET")) {
                connection.setDoOutput(true);
                // rqlite reads an empty body of the type JSON as a malformed one
                connection.setRequestProperty(
                        "Content-Type",
                        request.body().size() > 0 ? request.body().type() : "text/plain");
                // The JDK silently repeats a request unless its body is streamed (H1).
                connection.setFixedLengthStreamingMode(request.body().size());
            }
            connection.connect();
            return connection;
        } catch (IOException e) {
            throw new NotSentException(e);
        }
    }
}
