// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLDecoder;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.rqlite.api.net.Web;
import org.rqlite.api.text.GoDuration;
import org.rqlite.security.SecurityFileException;
import org.rqlite.security.Tls;
import org.rqlite.store.Outbox;

/// Hands a batch to the URL or to the standard output, once. One thread.
final class Destination {
    private static final int ANSWER_BYTES_MAX = 64 << 10; // read so that the connection can be used again

    private final WebhookConfig config;
    private final Outbox outbox;
    private @Nullable OutputStream stdout; // never closed
    private @Nullable Web web; // made anew after a failure, which renewed certificates may cure

    Destination(WebhookConfig config, Outbox outbox) {
        this.config = config;
        this.outbox = outbox;
    }

    /// @throws IOException if the batch is not confirmed
    void send(Batch batch) throws IOException, InterruptedException {
        if (config.url().isEmpty()) {
            print(batch);
            return;
        }
        var used = web == null ? open() : web;
        web = null;
        var post = new FutureTask<>(() -> post(used, config.url().orElseThrow(), batch));
        Thread.ofVirtual().name("webhook-post").start(post); // an interrupt closes the socket of a virtual thread
        var timeout = config.attempts().timeout().plusSeconds(batch.size() >> 20); // or a large entry could never pass
        try {
            int status = post.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            if (status != HttpURLConnection.HTTP_OK && status != HttpURLConnection.HTTP_ACCEPTED)
                throw new IOException("the endpoint answered " + status + ", and only 200 and 202 count");
            web = used;
        } catch (TimeoutException _) {
            throw new IOException("no answer within " + GoDuration.format(timeout));
        } catch (ExecutionException e) {
            throw new IOException(String.valueOf(e.getCause()), e);
        } finally {
            post.cancel(true);
        }
    }

    private void print(Batch batch) throws IOException {
        if (stdout == null)
            stdout = new BufferedOutputStream(new FileOutputStream(FileDescriptor.out), ANSWER_BYTES_MAX);
        try {
            batch.writeTo(stdout, outbox);
        } finally {
            stdout.write('\n');
            stdout.flush();
        }
    }

    // without the proxies of the environment, as in rqlite
    private Web open() throws IOException {
        try {
            return config.isSecure()
                    ? Web.with(Map.of(), new NamedSockets(Tls.read("cdc", config.tls())))
                    : new Web(Map.of(), "");
        } catch (SecurityFileException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private int post(Web through, URI url, Batch batch) throws IOException {
        var connection = through.open(url);
        var isReusable = false;
        try {
            var user = connection.getURL().getUserInfo();
            if (user != null) connection.setRequestProperty("Authorization", basic(user));
            connection.setRequestProperty("Content-Type", "application/json");
            connection.setReadTimeout(0); // the caller has the deadline
            connection.setDoOutput(true);
            connection.setFixedLengthStreamingMode(batch.size());
            try (var out = connection.getOutputStream()) {
                batch.writeTo(out, outbox);
            }
            var status = connection.getResponseCode();
            if (status >= HttpURLConnection.HTTP_MULT_CHOICE) return status;
            isReusable = connection.getInputStream().readNBytes(ANSWER_BYTES_MAX).length < ANSWER_BYTES_MAX;
            if (isReusable) connection.getInputStream().close();
            return status;
        } finally {
            if (!isReusable) connection.disconnect();
        }
    }

    private static String basic(String user) {
        var text = URLDecoder.decode(user.replace("+", "%2B"), UTF_8) + (user.contains(":") ? "" : ":");
        return "Basic " + Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
}
