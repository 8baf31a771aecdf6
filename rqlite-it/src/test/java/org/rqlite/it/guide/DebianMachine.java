// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.guide;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.rqlite.it.container.DebianArchive;
import org.rqlite.it.fault.Command;
import org.rqlite.it.fault.NetworkNamespaces;
import org.rqlite.it.fault.SmallDisk;
import org.rqlite.testkit.Eventually;

/// A machine with Debian that boots by systemd: processes, network and files are its own, the kernel is shared.
final class DebianMachine implements AutoCloseable {
    private static final Path BOOT = Path.of(System.getProperty("basedir", ""), "src/test/resources/debian/boot")
            .toAbsolutePath();
    private static final Duration BOOT_MAX = Duration.ofSeconds(60);
    private static final Duration COMMAND_MAX = Duration.ofSeconds(90);
    private static final int DISK_MEGABYTES = 2000;

    private final SmallDisk disk;
    private final String group = "rqlite-test-" + ProcessHandle.current().pid();
    private Optional<Process> running = Optional.empty();

    private DebianMachine(SmallDisk disk) {
        this.disk = disk;
    }

    /// Makes the machine, and leaves it off; skips or fails the test where that cannot be.
    static DebianMachine install(Path folder, String release) throws IOException {
        SmallDisk.require(folder);
        NetworkNamespaces.require(); // what those need, this needs, too
        var archive = DebianArchive.of(release);
        var machine = new DebianMachine(SmallDisk.mount(folder.resolve("root"), DISK_MEGABYTES));
        Runtime.getRuntime().addShutdownHook(new Thread(machine::off)); // a test that is killed, too
        run(List.of("tar", "-C", machine.root().toString(), "-xf", archive.toString()));
        return machine;
    }

    Path root() {
        return disk.folder();
    }

    /// Switches it on.
    void boot() throws IOException {
        var log = root().resolveSibling("boot.log").toFile();
        running = Optional.of(new ProcessBuilder("unshare", "--mount", BOOT.toString(), root().toString(), group)
                .redirectErrorStream(true)
                .redirectOutput(log)
                .start());
        Eventually.await(
                BOOT_MAX,
                () -> "has not booted: " + Command.ended(COMMAND_MAX, Map.of(), List.of("cat", log.toString())),
                () -> init().isPresent() && !said("systemctl is-system-running").matches("(offline|starting|.*bus.*)"));
    }

    /// Takes the power away.
    void off() {
        running.ifPresent(process -> {
            process.destroyForcibly();
            process.onExit().join();
        });
        running = Optional.empty();
    }

    /// Types a command that must succeed into a shell of root.
    String run(String command) {
        return run(inside(command));
    }

    private String said(String command) {
        return Command.ended(COMMAND_MAX, Map.of(), inside(command)).said().strip();
    }

    /// Runs a program of this machine in that one's network.
    Command.Ended beside(String... command) {
        var words = new ArrayList<>(List.of("nsenter", "--target", init().orElseThrow(), "--net"));
        words.addAll(List.of(command));
        return Command.ended(COMMAND_MAX, Map.of(), words);
    }

    private List<String> inside(String command) {
        var words = new ArrayList<>(List.of("nsenter", "--target", init().orElseThrow()));
        words.addAll(List.of("--mount", "--pid", "--uts", "--ipc", "--net", "--cgroup", "--root", "--wd"));
        words.addAll(List.of("bash", "-ec", command));
        return words;
    }

    private static String run(List<String> command) {
        var ended = Command.ended(COMMAND_MAX, Map.of(), command);
        assertThat(ended.status()).as("%s: %s", command, ended.said()).isZero();
        return ended.said();
    }

    /// The id of its first process.
    private Optional<String> init() {
        return running.stream()
                .flatMap(process -> process.children())
                .map(child -> String.valueOf(child.pid()))
                .filter(pid -> Files.exists(Path.of("/proc", pid, "root/run/systemd/system")))
                .findFirst();
    }

    @Override
    public void close() {
        off();
        var groups = root().resolve("sys/fs/cgroup");
        var command = List.of(
                "unshare",
                "--mount",
                "sh",
                "-ec",
                "mkdir -p $0; mount -t cgroup2 cgroup2 $0; find $0/$1 -depth -type d -exec rmdir {} +",
                groups.toString(),
                group);
        // its last process may still be on its way out
        Eventually.await(
                BOOT_MAX,
                command::toString,
                () -> Command.ended(COMMAND_MAX, Map.of(), command).status() == 0);
        disk.close();
    }
}
