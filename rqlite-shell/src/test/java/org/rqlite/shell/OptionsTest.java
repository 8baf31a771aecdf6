// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OptionsTest {
    private static Options options(String line, String host) {
        return new Options(line.isEmpty() ? List.of() : List.of(line.split(" ", -1)), Map.of("RQLITE_HOST", host));
    }

    @ParameterizedTest
    @CsvSource({
        "'', '', http://127.0.0.1:4001",
        "'', https://db_1:8443, https://db_1:8443",
        "'', [::1], http://[::1]:4001",
        "-p 5, https://db:8443, http://127.0.0.1:5",
        "--host=::1 -s https, '', https://[::1]:4001",
        "-H db:7 -p8, '', http://db:8"
    })
    void anyFlagOfTheAddressReplacesTheVariable(String line, String variable, String url) {
        assertThat(options(line, variable).nodes().url()).isEqualTo(url);
    }

    @ParameterizedTest
    @CsvSource({
        "'', ftp://db, unsupported protocol ftp",
        "'', http://:4001, RQLITE_HOST does not contain a hostname",
        "'', db:65536, 'port number 65536 is outside of valid range [0, 65535]'",
        "'', http://me:secret@db, RQLITE_HOST must be [scheme://]host[:port]; give a user with -u and a path with -P",
        "-a https://b:1, '', all nodes must have the scheme http",
        "--usr=me:secret, '', unknown option --usr"
    })
    void namesAMistakeButNoPassword(String line, String variable, String message) {
        assertThatThrownBy(() -> options(line, variable).nodes()).hasMessage(message);
    }

    @Test
    void thePasswordComesFromTheFlagThenTheVariableThenThePerson() {
        var variables = Map.of("RQLITE_USER", "a", "RQLITE_PASSWORD", "set");

        assertThat(new Options(List.of("-u", "b:x:${y}"), variables).login(_ -> "asked"))
                .isEqualTo("b:x:${y}");
        assertThat(new Options(List.of(), variables).login(_ -> "asked")).isEqualTo("a:set");
        assertThat(options("-u c", "").login(_ -> "asked")).isEqualTo("c:asked");
    }

    @Test
    void keepsAllFilesAndStatementsInOrder() {
        var options = options("-f a one -f - @two", "");

        assertThat(options.files()).containsExactly("a", "-");
        assertThat(options.entries()).containsExactly("one", "@two");
    }
}
