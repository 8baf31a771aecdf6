// SPDX-License-Identifier: Apache-2.0
package org.rqlite.storage.gcs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.rqlite.api.net.Web;
import org.rqlite.api.text.GoDuration;

/// One HTTP request, which can be sent several times. For one thread.
final class GcsRequest {
    private final URI url;
    private final Map<String, String> headers = new TreeMap<>();
    private String method = "GET";
    private byte[] body = {};
    private int length;

    /// An answer whose head has arrived.
    ///
    /// @param body closed by the caller
    record Answer(int status, InputStream body, HttpURLConnection connection) {
        Optional<String> header(String name) {
            return Optional.ofNullable(connection.getHeaderField(name));
        }
    }

    GcsRequest(URI url) {
        this.url = url;
    }

    URI url() {
        return url;
    }

    GcsRequest header(String name, String value) {
        headers.put(name, value);
        return this;
    }

    GcsRequest post(String text) {
        method = "POST";
        body = text.getBytes(UTF_8);
        length = body.length;
        return this;
    }

    GcsRequest put(byte[] bytes, int count) {
        method = "PUT";
        body = bytes;
        length = count;
        return header("Content-Type", "application/octet-stream");
    }

    GcsRequest delete() {
        method = "DELETE";
        return this;
    }

    /// Writing to a socket has no timeout, but an interrupt ends it on a virtual thread.
    Answer send(Web web, Duration limit) throws IOException, InterruptedException {
        var exchange = new FutureTask<>(() -> exchange(web.open(url)));
        Thread.ofVirtual().name("gcs").start(exchange);
        try {
            return exchange.get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
        } catch (TimeoutException _) {
            throw new IOException("the request took longer than " + GoDuration.format(limit));
        } finally {
            exchange.cancel(true);
        }
    }

    private Answer exchange(HttpURLConnection connection) throws IOException {
        connection.setRequestMethod(method);
        connection.setRequestProperty("Accept", "*/*");
        headers.forEach(connection::setRequestProperty);
        if (method.equals("POST") || method.equals("PUT")) {
            connection.setDoOutput(true); // not streamed, or the JDK would hide the body of a status 401
            try (var out = connection.getOutputStream()) {
                out.write(body, 0, length);
            }
        }
        var status = connection.getResponseCode();
        var in = status < 400 ? connection.getInputStream() : connection.getErrorStream();
        return new Answer(status, Objects.requireNonNullElseGet(in, InputStream::nullInputStream), connection);
    }
}
