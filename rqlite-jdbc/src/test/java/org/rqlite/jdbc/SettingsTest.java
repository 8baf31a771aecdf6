// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.rqlite.jdbc.settings.Setting;
import org.rqlite.jdbc.settings.Settings;

class SettingsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            //a:1,b,[::1]:3,[fe80::1%eth0],a:1                | a:1,b:4001,[::1]:3,[fe80::1%eth0]:4001
            sqlite://db_1/?level=WEAK&user=u&password=secret  | db_1:4001?level=weak
            //a?tls=true&cacert=/a%20b+c                      | a:4001?tls=true&cacert=/a%20b%2Bc
            https://a?insecure=false&queue=false&wait=true    | a:443?tls=true
            http://a:1?timeoutSec=5&level=strong&freshnessSec=1 | a:1?level=strong&networkTimeout=5s
            http://a:1?level=none&redirect=false              | a:1?level=none&freshness=5s&followLeader=false
            http://a:1?dbTimeoutSec=2&linearizableTimeoutSec=3 | a:1?linearizableTimeout=3s&queryTimeout=2s
            """)
    void readsAUrlAndShowsItWithoutThePassword(String given, String shown) throws SQLException {
        var url = parse("jdbc:rqlite:" + given).url();

        assertThat(url).isEqualTo("jdbc:rqlite:sqlite://" + shown);
        assertThat(parse(url)).hasToString(url);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a:1                                  | must have the form jdbc:rqlite://
            //a/db                               | must have the form jdbc:rqlite://
            //a,,b                               | address 2
            //a:65536                            | address 1
            //::1                                | address 1
            //u:secret@a                         | as options
            //u:secret?x@a                       | address 1
            //a?conectTimeout=1s                 | unknown option conectTimeout; did you mean connectTimeout?
            //a?caCert=x                         | did you mean cacert?
            //a?user=u&password=a&secret         | write & as %26
            //a?user=u&password:secret           | did you mean password?
            //a?user=u;password=secret           | separate options with &
            //a?user=u&password=secret%          | write % as %25
            //a?password=secret                  | password needs user
            //a?level=secret                     | none, weak, linearizable, strong, auto
            //a?tls                              | needs a value
            //a?tls=true&tls=false               | twice
            //a?connectTimeout=5                 | with a unit
            //a?connectTimeout=0                 | more than 0
            //a?cacert=x                         | cacert needs tls=true
            //a?tls=true&clientCert=x            | clientCert needs clientKey
            //a?tls=true&cacert=x&trustStore=y   | not both
            //a?freshness=1s                     | needs level=none
            //a?level=none&freshnessStrict=true  | needs freshness
            https://a?tls=false                  | contradicts
            https://a?insecure=true              | always verified
            http://a?queue=true                  | can be lost
            http://a?wait=false                  | always waits
            http://a?retries=3                   | failoverTimeout
            http://a?baseUrl=x                   | start of the URL
            http://a?timeoutSec=1s               | whole number of seconds
            """)
    void refusesWithAReasonAndWithoutThePassword(String given, String reason) {
        assertThatThrownBy(() -> parse("jdbc:rqlite:" + given))
                .isInstanceOf(SQLNonTransientConnectionException.class)
                .hasMessageContaining(reason)
                .hasMessageNotContaining("secret")
                .hasNoCause();
    }

    @Test
    void propertiesWinAndMayBeUnknownOrBlank() throws SQLException {
        var properties = new Properties();
        properties.putAll(Map.of("level", "weak", "ApplicationName", "DBeaver", "user", "", "tls", true));

        var settings = Settings.parse("jdbc:rqlite://a?level=none&user=u", properties);

        assertThat(settings.url()).isEqualTo("jdbc:rqlite:sqlite://a:4001?level=weak&tls=true");
        assertThat(settings.text(Setting.USER)).isEqualTo("u");
    }

    @Test
    void theDriverDescribesAllSettingsAndLeavesOtherUrlsAlone() throws SQLException {
        var driver = new RqliteDriver();

        var described = driver.getPropertyInfo("jdbc:rqlite://a?level=none&password=secret", null);

        assertThat(List.of(described))
                .map(one -> one.name + "=" + one.value)
                .hasSize(Setting.values().length)
                .contains("level=none", "password=null", "connectTimeout=5s");
        assertThat(driver.getPropertyInfo("jdbc:rqlite:", null)).hasSameSizeAs(described);
        assertThat(driver.connect("jdbc:sqlite:a", null)).isNull();
    }

    @ParameterizedTest
    @EnumSource
    void eachSettingIsAPropertyOfTheDataSource(Setting setting) throws ReflectiveOperationException {
        var source = new RqliteDataSource();
        var name =
                Character.toUpperCase(setting.key().charAt(0)) + setting.key().substring(1);
        var isSwitch = setting.choices().contains("true");
        Object value = isSwitch ? (Object) setting.byDefault().equals("false") : "x";

        RqliteDataSource.class
                .getMethod("set" + name, isSwitch ? boolean.class : String.class)
                .invoke(source, value);

        var properties = RqliteDataSource.class.getDeclaredField("properties");
        properties.setAccessible(true);
        assertThat(properties.get(source)).isEqualTo(Map.of(setting.key(), value.toString()));
        if (setting.isSecret()) return;
        assertThat(RqliteDataSource.class
                        .getMethod((isSwitch ? "is" : "get") + name)
                        .invoke(source))
                .isEqualTo(value);
    }

    @Test
    void theManualHasTheTableOfSettings() throws IOException {
        var table = Arrays.stream(Setting.values())
                .map(one -> "| `%s` | %s | %s. |\n"
                        .formatted(
                                one.key(),
                                one.byDefault().isEmpty() ? "" : "`" + one.byDefault() + "`",
                                one.description()))
                .collect(Collectors.joining("", "| --- | --- | --- |\n", "\n"));

        assertThat(Files.readString(Path.of("../docs/jdbc.md"))).contains(table);
    }

    private static Settings parse(String url) throws SQLException {
        return Settings.parse(url, new Properties());
    }
}
