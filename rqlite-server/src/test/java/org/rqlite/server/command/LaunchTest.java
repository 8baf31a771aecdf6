// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.api.Halt;
import org.rqlite.server.flags.Usage;
import org.rqlite.server.process.ExitCode;
import org.rqlite.server.status.BuildVersion;

/// From arguments to exit codes, as far as no node starts. Alone: it takes the log of the process.
@Isolated
class LaunchTest {
    private static final Halt NO_HALT = (reason, message, cause) -> {
        throw new AssertionError(reason + " " + message, cause);
    };

    @TempDir
    Path temp;

    private final ByteArrayOutputStream told = new ByteArrayOutputStream();

    @Test
    void helpIsTheUsageText() {
        assertThat(launch("-help")).isEqualTo(ExitCode.CLEAN);
        assertThat(told()).isEqualTo(Usage.text());
    }

    @Test
    void theVersionNeedsNoDataFolder() {
        assertThat(launch("-version")).isEqualTo(ExitCode.CLEAN);
        assertThat(told()).isEqualTo(BuildVersion.ofThisBuild().line() + "\n");
    }

    @Test
    void theLogCommandRefusesWrongArgumentsAndCreatesNothing() {
        var data = temp.resolve("none");

        assertThat(launch("log", "-first", "x", data.toString())).isEqualTo(ExitCode.USAGE);
        assertThat(launch("log", "-first=3", "--last=2", data.toString())).isEqualTo(ExitCode.USAGE);
        assertThat(launch("log", "-skip", data.toString())).isEqualTo(ExitCode.USAGE);
        assertThat(launch("log")).isEqualTo(ExitCode.USAGE);
        assertThat(launch("log", data.toString())).isEqualTo(ExitCode.START_FAILED);

        assertThat(told().lines())
                .containsSubsequence(
                        "-first and -last take the index of an entry, from 1",
                        "-first is greater than -last",
                        "unknown option -skip",
                        "name one data directory",
                        "cannot list the log: " + data + " holds no data of any cluster");
        assertThat(data).doesNotExist();
    }

    @Test
    void aMisusedFlagIsToldBeforeABriefUsage() {
        assertThat(launch("-raft-snap")).isEqualTo(ExitCode.USAGE);
        assertThat(told()).isEqualTo("flag needs an argument: -raft-snap\n" + Usage.brief());
    }

    @Test
    void withoutArgumentsFiveLinesSayWhatIsMissing() {
        assertThat(launch()).isEqualTo(ExitCode.START_FAILED);
        assertThat(told())
                .isEqualTo("failed to parse command-line flags: missing required argument: DataPath\n" + Usage.brief());
        assertThat(told().lines()).hasSize(5).anyMatch(line -> line.endsWith("rqlited data"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "-fk d a b | d | a b | ''",
                "-fk d -node-id x | d | -node-id x | : flags stand before it",
                "-fk false d | false | d | : write -fk=false",
                "--on-disk 1 d | 1 | d | : write -on-disk=1",
                "docter -json d | docter | -json d | : did you mean rqlited doctor?"
            })
    void wordsAfterTheDataFolderAreNotAccepted(String line, String data, String surplus, String cure) {
        assertThat(launch(line.split(" "))).isEqualTo(ExitCode.START_FAILED);
        assertThat(told())
                .isEqualTo("arguments after data directory (%s) are not accepted ([%s])%s%n"
                        .formatted(data, surplus, cure));
    }

    @Test
    void helpAndVersionAreNoDataFolders() {
        assertThat(launch("help")).isEqualTo(ExitCode.CLEAN);
        assertThat(launch("version")).isEqualTo(ExitCode.CLEAN);
        assertThat(told()).isEqualTo(Usage.text() + BuildVersion.ofThisBuild().line() + "\n");
    }

    @Test
    void helpNamesTheOtherCommands() {
        assertThat(Usage.text()).contains("rqlited doctor [flags] <data directory>", "rqlited recover [flags]");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-auto-vacuum-int=-1s",
                "-changes-keep=-1s",
                "-changes-max-size=5",
                "-join-source-ip=localhost",
                "-join-source-ip=192.0.2.1"
            })
    void aWrongValueStopsTheStartAndLeavesNothing(String flag) {
        var data = temp.resolve("data");

        assertThat(launch(flag, data.toString())).isEqualTo(ExitCode.START_FAILED);
        assertThat(told()).startsWith("fatal: " + flag.replaceFirst("=.*", "") + " must ");
        assertThat(told().lines()).hasSize(1);
        assertThat(Files.exists(data)).isFalse();
    }

    @Test
    void aModeWhoseProviderIsMissingIsNamedWithItsJar() {
        assertThat(launch("-disco-mode=etcd-kv", temp.resolve("data").toString()))
                .isEqualTo(ExitCode.START_FAILED);
        assertThat(told())
                .contains(
                        "clustering failure: discovery mode etcd-kv is not part of this distribution: put the jar of its"
                                + " provider (rqlite-disco-etcd) into the plugins directory");
        assertThat(temp.resolve("data")).doesNotExist();
    }

    private ExitCode launch(String... arguments) {
        return new Launch(List.of(arguments), System.out, new PrintStream(told, true, StandardCharsets.UTF_8), NO_HALT)
                .run();
    }

    private String told() {
        return told.toString(StandardCharsets.UTF_8);
    }
}
