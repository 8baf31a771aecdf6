// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.net.URLEncoder;
import java.util.concurrent.Callable;

/// A request to whichever node answers.
///
/// @param target the path below the prefix, with its query
/// @param timed whether `--http-timeout` applies
public record Request(Kind kind, String method, String target, Body body, boolean timed) {
    /// What may happen after a try that got no answer (H1).
    public enum Kind {
        /// It changes nothing, and is sent again.
        READ,
        /// It is sent again under its idempotency key. Without keys, its outcome is unknown.
        WRITE,
        /// It belongs to a transaction, which the caller resumes.
        CALL,
        /// Its outcome is unknown.
        ACTION
    }

    /// What a request carries.
    ///
    /// @param source opens the bytes anew for each try
    public record Body(String type, long size, Callable<InputStream> source) {
        public static Body json(String json) {
            var bytes = json.getBytes(UTF_8);
            return new Body("application/json", bytes.length, () -> new ByteArrayInputStream(bytes));
        }
    }

    public static Request get(String target) {
        return new Request(Kind.READ, "GET", target, Body.json(""), true);
    }

    public static Request post(Kind kind, String target, String json) {
        return new Request(kind, "POST", target, Body.json(json), true);
    }

    public static Request delete(String target, String json) {
        return new Request(Kind.ACTION, "DELETE", target, Body.json(json), true);
    }

    /// Text for a part of a path or the value of a parameter.
    public static String encoded(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }

    public Request untimed() {
        return new Request(kind, method, target, body, false);
    }
}
