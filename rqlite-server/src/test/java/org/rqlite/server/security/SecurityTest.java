// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.security.Credentials;
import org.rqlite.server.flags.CommandLine;
import org.rqlite.server.flags.FlagParser;
import org.rqlite.server.flags.LaunchCommand;
import org.rqlite.server.flags.ParseOutcome;
import org.rqlite.server.flags.Validation;
import org.rqlite.testkit.Authority;

class SecurityTest {
    @TempDir
    Path folder;

    @Test
    void theJoinPasswordComesFromFileVariableUsersOrUrl() throws IOException {
        var users = Files.writeString(folder.resolve("users"), "[{\"username\":\"bob\",\"password\":\"of users\"}]");
        var file = Files.writeString(folder.resolve("password"), "of file\r\n");
        var variable = Map.of("RQLITE_JOIN_PASSWORD", "of variable");
        var flags = "-join-as bob -auth " + users;

        assertThat(user(flags + " -join-password-file " + file, variable)).isEqualTo(new Credentials("bob", "of file"));
        assertThat(user(flags, variable)).isEqualTo(new Credentials("bob", "of variable"));
        assertThat(user(flags, Map.of())).isEqualTo(new Credentials("bob", "of users"));
        assertThat(user("-join a:1,http://ann:p%2C+w:@b:1", variable)).isEqualTo(new Credentials("ann", "p,+w:"));
        assertThat(user("-join a:1", variable)).isEqualTo(Credentials.ANONYMOUS);
        assertThatThrownBy(() -> user("-join-as eve -auth " + users, Map.of()))
                .hasMessageContaining("-join-password-file or RQLITE_JOIN_PASSWORD");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://bob:hush@a:1",
                "https://bob:hush/hush@a:1",
                "a:1,http://bob:hush,hush@b:1",
                "bob:hush@a:1",
                "a:1,bob:hush@b:1",
                "http://bob:hush@hush@a:x,http://bob:hush@b:1",
                "htp://bob:hush@a:1"
            })
    void noPasswordOfAnAddressIsShown(String join) {
        assertThat(LaunchCommand.text(List.of("-join", join, "-join=" + join, "data")))
                .doesNotContain("hush")
                .endsWith(":1 data");
        assertThat(Validation.problems(parse("-join " + join), Set.of()).toString())
                .doesNotContain("hush");
    }

    @ParameterizedTest
    @CsvSource({
        "-http-verify-client, -http-verify-client requires -http-cert",
        "-node-verify-client, -node-verify-client requires -node-cert",
        "-node-ca-cert ., -node-ca-cert requires -node-cert",
        "-node-tls-mode require, -node-tls-mode requires -node-cert",
        "-join-password-file ., -join-password-file requires -join-as",
        "-node-cert . -node-key . -node-tls-mode on, '-node-tls-mode must be one of allow, prefer, or require'"
    })
    void aLockThatWouldNotBeThereStopsTheStart(String flags, String problem) {
        assertThat(Validation.problems(parse(flags), Set.of())).containsExactly(problem);
    }

    @ParameterizedTest
    @CsvSource({
        "-fk, has no TLS",
        "PAIR, asks for no certificate",
        "PAIR -node-verify-client, accepts any certificate signed by a public CA",
        "PAIR CA -node-verify-client -node-tls-mode prefer, accepts connections without TLS",
        "PAIR CA -node-verify-client, ''"
    })
    void whatIsOpenAtTheNodePortIsSaid(String flags, String gap) {
        var own = Authority.make(folder, "ca").own();
        var line = parse(flags.replace("CA", "-node-ca-cert " + own.certificate())
                .replace("PAIR", "-node-cert " + own.certificate() + " -node-key " + own.key()));

        assertThat(Security.read(line, Map.of())
                        .gap()
                        .map(found -> found.fault().replaceFirst(":.*", ""))
                        .orElse(""))
                .isEqualTo(gap);
    }

    private static Credentials user(String flags, Map<String, String> environment) {
        return Security.read(parse(flags), environment).peers().joinAs().get();
    }

    private static CommandLine parse(String flags) {
        return ((ParseOutcome.Parsed) FlagParser.parse(List.of((flags + " data").split(" ")))).line();
    }
}
