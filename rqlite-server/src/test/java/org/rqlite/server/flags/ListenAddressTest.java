// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.flags;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ListenAddressTest {
    @ParameterizedTest
    @ValueSource(strings = {"localhost:4001", "127.0.0.1:4001", "[::1]:4001", ":4001", "host:0", "[fe80::1%eth0]:1"})
    void splitsAndJoinsAgain(String address) {
        assertThat(ListenAddress.parse(address).map(ListenAddress::toString)).contains(address);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "localhost",
                "::1:4001",
                "[::1]",
                "[::1]4001",
                "[::1:4001",
                "a]:1",
                "[a:b]:1",
                "[a]:b]:1",
                "http://a:1",
                "a:1:2"
            })
    void refusesWhatHasNotTheForm(String address) {
        assertThat(ListenAddress.hostOf(address)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"[FD00:0:0::11]:4002, [fd00::11]:4002", "[FE80::1%eth0]:1, [fe80::1]:1", "Host:1, Host:1", ":1, :1"})
    void oneAddressIsToldAsOneText(String address, String told) {
        assertThat(ListenAddress.parse(address).map(ListenAddress::withoutZone).map(ListenAddress::toString))
                .contains(told);
    }

    @Test
    void takesBracketsOff() {
        assertThat(ListenAddress.parse("[::1]:4001")).contains(new ListenAddress("::1", 4001));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0:1", "[::]:1", "[0:0:0:0:0:0:0:0]:1", "[::ffff:0.0.0.0]:1"})
    void knowsUnspecifiedLiterals(String address) {
        assertThat(ListenAddress.parse(address).map(ListenAddress::isUnspecified))
                .contains(true);
    }

    @ParameterizedTest
    @ValueSource(strings = {":1", "localhost:1", "127.0.0.1:1", "[::1]:1", "zero.example:1"})
    void takesNamesAndTheEmptyHostForRoutable(String address) {
        assertThat(ListenAddress.parse(address).map(ListenAddress::isUnspecified))
                .contains(false);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a:", "a:x", "a:-1", "a:65536", "a:123456", "a:٣"})
    void knowsWhatIsNoPort(String address) {
        assertThat(ListenAddress.parse(address)).isEmpty();
        assertThat(ListenAddress.hostOf(address)).contains("a");
    }

    @Test
    void readsThePort() {
        assertThat(ListenAddress.parse("a:65535")).contains(new ListenAddress("a", 65_535));
    }
}
