// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.failure;

import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Objects;

/// A statement or command has failed. The message is for the user.
public final class ShellException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Failure failure;
    private final String hint;

    public ShellException(String message) {
        this(Failure.COMMAND, message);
    }

    public ShellException(Failure failure, String message) {
        this(failure, message, "");
    }

    /// @param hint sentences that follow on standard error, so that the message can stay that of rqlite's shell
    public ShellException(Failure failure, String message, String hint) {
        super(message);
        this.failure = failure;
        this.hint = hint;
    }

    /// A file or a stream has failed.
    ///
    /// @param action such as `read people.csv`
    public static ShellException cannot(String action, IOException cause) {
        return new ShellException("cannot " + action + ": " + reason(cause));
    }

    /// The cause in words, where the JDK's message has only a name.
    public static String reason(IOException cause) {
        return switch (cause) {
            case NoSuchFileException _ -> "no such file or directory";
            case AccessDeniedException _ -> "permission denied";
            case FileSystemException e when e.getReason() != null -> e.getReason();
            case UnknownHostException _ -> "no such host";
            default -> Objects.requireNonNullElse(cause.getMessage(), cause.toString());
        };
    }

    public Failure failure() {
        return failure;
    }

    public String text() {
        return String.valueOf(getMessage());
    }

    public String hint() {
        return hint;
    }

    public ShellException withHint(String more) {
        return new ShellException(failure, text(), hint.isEmpty() ? more : hint + "\n" + more);
    }
}
