// SPDX-License-Identifier: Apache-2.0
package org.rqlite.testkit;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.opentest4j.TestAbortedException;

/// Skips a test whose prerequisite this machine lacks. Where the variable `CI` is set, the test fails instead.
///
/// `./dev test` ends with the skipped tests and their reasons, so a reason says what to install or to do.
public final class Prerequisites {
    // The PATH of a user who is not root lacks the directories of servers.
    private static final String SERVERS = "/usr/local/sbin:/usr/sbin:/sbin";

    private Prerequisites() {}

    /// Goes on only if the prerequisite is met.
    ///
    /// @param reason what is missing and how to get it, on one line
    public static void require(boolean met, String reason) {
        if (!met) throw missing(reason);
    }

    /// Returns the exception that skips the calling test, or throws the error that fails it.
    ///
    /// @param reason what is missing and how to get it, on one line
    public static RuntimeException missing(String reason) {
        if (System.getenv("CI") != null) throw new AssertionError(reason);
        return new TestAbortedException(reason);
    }

    /// Finds a program that the calling test needs, in the directories of `RQLITE_TEST_SERVERS` and of `PATH`.
    ///
    /// @return the executable file
    public static Path program(String name) {
        return find(name).orElseThrow(() -> missing(name + " is missing: install " + source(name)));
    }

    /// Finds a program as [#program] does, for a caller that can do without it.
    public static Optional<Path> find(String name) {
        var environment = System.getenv();
        var directories = String.join(
                ":",
                environment.getOrDefault("RQLITE_TEST_SERVERS", ""),
                environment.getOrDefault("PATH", ""),
                SERVERS);
        return Arrays.stream(directories.split(":"))
                .filter(directory -> !directory.isEmpty())
                .map(directory -> Path.of(directory, name))
                .filter(Files::isExecutable)
                .findFirst();
    }

    private static String source(String program) {
        return switch (program) {
            case "consul", "minio", "otelcol", "promtool", "vec0.so" ->
                "it into a directory of PATH or of RQLITE_TEST_SERVERS, as .ci/run does";
            case "dnsmasq" -> "the package dnsmasq-base";
            case "docker", "dockerd" -> "the package docker.io";
            case "etcd" -> "the package etcd-server";
            case "ip" -> "the package iproute2";
            case "nginx" -> "the package nginx-light";
            case "qemu-x86_64" -> "the package qemu-user";
            case "systemd-analyze" -> "the package systemd";
            default -> "the package " + program;
        };
    }
}
