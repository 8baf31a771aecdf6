// SPDX-License-Identifier: Apache-2.0
package org.rqlite.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ThrottleTest {
    private static final String PROXY = "192.0.2.1";
    private static final String REFUSED = "too many wrong passwords";

    private final AtomicLong now = new AtomicLong();
    private final Throttle throttle = new Throttle(now::get);
    private long guesses;

    @Test
    void beyondTheBoundNotEvenARightPasswordIsJudgedUntilTimeHasPassed() {
        assertThat(guessesJudged(PROXY, "root")).isEqualTo(10);
        assertThat(right(PROXY, 1, "root")).isEqualTo(REFUSED + " from 192.0.2.1: try again in 7s");
        assertThat(right("192.0.2.2", 1, "root")).isEqualTo("true");

        now.addAndGet(Duration.ofSeconds(6).toNanos());
        assertThat(guessesJudged(PROXY, "other")).isEqualTo(1);
        now.addAndGet(Duration.ofDays(1).toNanos());
        assertThat(guessesJudged(PROXY, "root")).isEqualTo(10);
    }

    @Test
    void anIpv6NetworkIsOneAddress() {
        assertThat(guessesJudged("2001:db8::1", "root")).isEqualTo(10);

        assertThat(guessesJudged("2001:db8::2", "root")).isZero();
    }

    @Test
    void guessesAtOneUserKeepNoOtherUserOutWhoWasLetInBefore() {
        right(PROXY, 1, "app");

        guessesJudged(PROXY, "root");

        assertThat(right(PROXY, 2, "app")).isEqualTo("true");
    }

    @Test
    void aUserUnderAttackKeepsItsConnectionsWhichGiveNoFurtherGuesses() {
        right(PROXY, 1, "app");

        assertThat(guessesJudged(PROXY, "app")).isEqualTo(10);
        assertThat(right(PROXY, 2, "app")).startsWith(REFUSED);
        assertThat(right(PROXY, 1, "app")).isEqualTo("true");
        assertThat(guessesJudged(PROXY, "app")).as("a login gives none back").isZero();

        assertThat(judge(PROXY, 1, "app", false)).isEqualTo("false");
        assertThat(right(PROXY, 1, "app")).isEqualTo(REFUSED + " from 192.0.2.1: try again in 13s");
    }

    @Test
    void manyAddressesPushOutOldStrangersButNoUserI10() {
        right(PROXY, 1, "app");
        guessesJudged(PROXY, "root");

        for (var n = 0; n < 4096; n++) judge("2001:db8:" + n + "::1", 1, "root", false);

        assertThat(guessesJudged(PROXY, "root")).isEqualTo(10);
        assertThat(right(PROXY, 2, "app")).isEqualTo("true");
    }

    /// Tries 100 wrong passwords, each on a connection of its own.
    private int guessesJudged(String address, String user) {
        var judged = 0;
        for (var port = 100; port < 200; port++) {
            if (judge(address, port, user, false).equals("false")) judged++;
        }
        return judged;
    }

    private String right(String address, int port, String user) {
        return judge(address, port, user, true);
    }

    private String judge(String address, int port, String user, boolean right) {
        var from = new InetSocketAddress(InetAddress.ofLiteral(address), port);
        var attempt = new Throttle.Attempt(from, user, right ? 0 : ++guesses, right);
        try {
            return String.valueOf(throttle.judge(attempt, () -> false));
        } catch (TooManyGuessesException | InterruptedException e) {
            return String.valueOf(e.getMessage());
        }
    }
}
