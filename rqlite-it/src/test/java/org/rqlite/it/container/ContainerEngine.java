// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.container;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.rqlite.disco.testkit.Background;
import org.rqlite.it.fault.Command;
import org.rqlite.it.fault.NetworkNamespaces;
import org.rqlite.testkit.Prerequisites;

/// A Docker engine of this test's own: it shares no image, container or network with the machine's. Needs root and the
/// program of Debian's package `docker.io`.
///
/// Images and volumes are in memory: a gigabyte of them on its way to the disk holds up every node that syncs.
final class ContainerEngine implements AutoCloseable {
    private static final Duration START_MAX = Duration.ofSeconds(30);
    private static final Duration COMMAND_MAX = Duration.ofSeconds(90);

    private final Background daemon;
    private final String docker;
    private final Path folder;

    private ContainerEngine(Background daemon, String docker, Path folder) {
        this.daemon = daemon;
        this.docker = docker;
        this.folder = folder;
    }

    /// Starts it; skips or fails the test where that cannot be, as [Prerequisites] does.
    ///
    /// @param folder for all its files; its path must be short, for it holds sockets
    static ContainerEngine start(Path folder) throws IOException {
        return start(folder, "", "--bridge=none", "--iptables=false");
    }

    /// The same on a machine's network of its own, where containers have names and ports.
    static ContainerEngine startApart(Path folder) throws IOException {
        // the machine's resolver cannot be reached from there, and a question to it would wait for seconds
        return start(folder, "ip link set lo up && ", "--dns=127.0.0.1", "--dns-search=.", "--dns-opt=ndots:0");
    }

    private static ContainerEngine start(Path folder, String before, String... options) throws IOException {
        var program = Prerequisites.program("dockerd").toString();
        var docker = Prerequisites.program("docker").toString();
        NetworkNamespaces.require(); // what those need, this needs, too
        var settings = Files.writeString(folder.resolve("daemon.json"), "{}");
        var data = Files.createDirectory(folder.resolve("data"));
        // what it mounts is seen by nobody else, and goes with it
        var words = new ArrayList<>(List.of("unshare", "--mount"));
        if (!before.isEmpty()) words.add("--net");
        words.addAll(List.of(
                "sh",
                "-c",
                before + "mount -t tmpfs -o size=3g,mode=711 images \"$0\" && exec \"$@\"",
                data.toString(),
                program,
                "--config-file=" + settings,
                "--data-root=" + data,
                "--exec-root=" + folder.resolve("exec"),
                "--pidfile=" + folder.resolve("pid"),
                "--host=" + host(folder)));
        words.addAll(List.of(options));
        var daemon = Background.start(words);
        Runtime.getRuntime().addShutdownHook(new Thread(daemon::close)); // a test that is killed, too
        daemon.await("API listen on", START_MAX);
        return new ContainerEngine(daemon, docker, folder);
    }

    /// The address of the engine that has its files in this folder.
    static String host(Path folder) {
        return "unix://" + folder.resolve("socket");
    }

    /// Runs the client, whatever comes of it.
    Command.Ended tried(String... arguments) {
        return tried(Map.of(), arguments);
    }

    private Command.Ended tried(Map<String, String> environment, String... arguments) {
        var words = new ArrayList<>(List.of(docker, "--host", host(folder)));
        words.addAll(List.of(arguments));
        return Command.ended(COMMAND_MAX, environment, words);
    }

    /// Runs the client, which must succeed.
    ///
    /// @return what it said
    String run(String... arguments) {
        return succeeded(tried(arguments), arguments);
    }

    /// Builds an image; the old builder is part of every engine.
    void build(String... arguments) {
        var words = new ArrayList<>(List.of("build"));
        words.addAll(List.of(arguments));
        var line = words.toArray(String[]::new);
        succeeded(tried(Map.of("DOCKER_BUILDKIT", "0"), line), line);
    }

    /// Runs Compose, which must succeed.
    String compose(Path file, String... arguments) {
        var program = Prerequisites.program("docker-compose").toString();
        var words = new ArrayList<>(List.of(program, "--file", file.toString()));
        words.addAll(List.of(arguments));
        var environment = Map.of("DOCKER_HOST", host(folder), "DOCKER_BUILDKIT", "0", "COMPOSE_DOCKER_CLI_BUILD", "0");
        return succeeded(Command.ended(COMMAND_MAX, environment, words), arguments);
    }

    /// Runs a program beside the engine, on its network.
    Command.Ended beside(String... command) {
        var words = new ArrayList<>(List.of("nsenter", "--target", "" + daemon.pid(), "--net"));
        words.addAll(List.of(command));
        return Command.ended(COMMAND_MAX, Map.of(), words);
    }

    private static String succeeded(Command.Ended ended, String... arguments) {
        assertThat(ended.status())
                .as("%s: %s", List.of(arguments), ended.said())
                .isZero();
        return ended.said().strip();
    }

    /// Ends all; images and volumes go with it.
    @Override
    public void close() {
        daemon.close();
    }
}
