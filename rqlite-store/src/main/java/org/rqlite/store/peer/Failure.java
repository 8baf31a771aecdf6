// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.peer;

import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.SSLHandshakeException;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.NotSslRecordException;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandshakeTimeoutException;
import org.jspecify.annotations.Nullable;

/// Makes of what gRPC says about a call that failed what is certain about it.
final class Failure {
    // "HTTP/", in hexadecimal
    private static final String HTTP = "485454502f";
    private static final String TLS_ALERT = "1503";
    private static final String SAME_TLS =
            ": set -node-cert and -node-key on all nodes or on none, or switch gradually with -node-tls-mode";
    private static final Pattern FIRST_BYTES = Pattern.compile("First received frame was not SETTINGS.*: ([0-9a-f]+)");
    private static final Pattern HTTP_ANSWER =
            Pattern.compile("HTTP status code|invalid content-type", Pattern.CASE_INSENSITIVE);

    private Failure() {}

    /// @param sent whether the other side may have the whole message
    static PeerException of(String address, Status status, Metadata trailers, boolean sent) {
        var refusal = Refusal.in(trailers);
        if (refusal.isPresent()) return refusal.get().from(address);
        var stranger = sent ? stranger(status) : handshake(status).or(() -> stranger(status));
        if (stranger.isPresent())
            return new PeerException(PeerException.Kind.NOT_A_NODE, address + " " + stranger.get());
        return switch (status.getCode()) {
            case DEADLINE_EXCEEDED ->
                sent
                        ? unknown(address, "no answer in time")
                        : new PeerException(PeerException.Kind.TIMEOUT, address + ": cannot be reached in time");
            case UNIMPLEMENTED, PERMISSION_DENIED, UNAUTHENTICATED ->
                new PeerException(
                        PeerException.Kind.NOT_A_NODE, address + " answers, but not with the node-to-node protocol");
            default ->
                sent
                        ? unknown(address, "the connection broke: " + why(status))
                        : new PeerException(PeerException.Kind.UNREACHABLE, address + ": " + why(status));
        };
    }

    private static PeerException unknown(String address, String text) {
        return new PeerException(PeerException.Kind.UNKNOWN_FATE, address + ": " + text);
    }

    /// Why TLS did not come about.
    private static Optional<String> handshake(Status status) {
        @Nullable Throwable cause = status.getCause();
        for (var depth = 0; cause != null && depth < 8; depth++, cause = cause.getCause()) {
            if (cause instanceof NotSslRecordException)
                return Optional.of("does not use TLS, but this node connects with TLS" + SAME_TLS);
            if (cause instanceof SSLHandshakeException && !(cause instanceof SslHandshakeTimeoutException)) {
                var why = String.valueOf(cause.getMessage());
                return Optional.of(
                        why.contains("Received fatal alert")
                                ? "refuses this node's certificate, its log says why: " + why
                                : "fails the TLS handshake: " + why);
            }
        }
        return Optional.empty();
    }

    /// What else than a node it is that answers.
    private static Optional<String> stranger(Status status) {
        var texts = texts(status);
        var first = FIRST_BYTES.matcher(texts);
        if (first.find()) {
            if (first.group(1).startsWith(TLS_ALERT))
                return Optional.of("requires TLS, but this node connects without TLS" + SAME_TLS);
            return Optional.of(
                    first.group(1).startsWith(HTTP)
                            ? "is an HTTP port, not a node-to-node port"
                            : "answers, but not with the node-to-node protocol");
        }
        return HTTP_ANSWER.matcher(texts).find()
                ? Optional.of("is an HTTP port, not a node-to-node port")
                : Optional.empty();
    }

    private static String texts(Status status) {
        var texts = new StringBuilder(String.valueOf(status.getDescription()));
        @Nullable Throwable cause = status.getCause();
        for (var depth = 0; cause != null && depth < 8; depth++, cause = cause.getCause()) {
            texts.append('\n').append(cause.getMessage());
        }
        return texts.toString();
    }

    /// The innermost reason, such as `Connection refused: /127.0.0.1:4002`.
    private static String why(Status status) {
        var why = status.getDescription();
        if (why != null && why.contains("no usable address")) return "its name does not resolve";
        @Nullable Throwable cause = status.getCause();
        for (var depth = 0; cause != null && depth < 8; depth++, cause = cause.getCause()) {
            if (cause.getMessage() != null) why = cause.getMessage();
        }
        return why == null ? status.getCode().toString() : why;
    }
}
