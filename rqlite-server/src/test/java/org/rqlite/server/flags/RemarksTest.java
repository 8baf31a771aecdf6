// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.rqlite.server.flags.FlagParserTest.parse;

import java.util.List;
import org.junit.jupiter.api.Test;

class RemarksTest {
    @Test
    void whatHasNoEffectIsToldOnceAFlag() {
        assertThat(Remarks.noMeaning(parse("-raft-no-freelist-sync -on-disk -on-disk=true -fk")))
                .containsExactly(
                        "-on-disk has no effect: it always is",
                        "-raft-no-freelist-sync has no effect: the log is not kept in BoltDB");
    }

    @Test
    void aNameWithInvisibleCharactersIsShownInQuotes() {
        var line = parse("data")
                .with("node-id", "n1 ")
                .with("join-as", "bob\r")
                .with("disco-key", "two words")
                .with("node-verify-common-name", "a\u200bb");

        assertThat(Remarks.invisible(line))
                .map(remark -> remark.replaceFirst(" has .*", ""))
                .containsExactly("-node-id \"n1 \"", "-join-as \"bob\\r\"", "-node-verify-common-name \"a\\u200bb\"");
    }

    @Test
    void launchCommandHidesTheDiscoverySettings() {
        assertThat(LaunchCommand.text(List.of(
                        "-disco-config",
                        "{secret}",
                        "--disco-config={secret}",
                        "-disco-key",
                        "k",
                        "disco-config",
                        "d")))
                .isEqualTo("rqlited -disco-config *** -disco-config=*** -disco-key k disco-config d");
        assertThat(LaunchCommand.text(List.of("-join", "https://bob:se@cret@a:1,http://b:2,http://c@d:3", "d")))
                .isEqualTo("rqlited -join https://***@a:1,http://b:2,http://***@d:3 d");
    }

    @Test
    void theLogShowsNeitherPasswordNorTokenOfAWebhook() {
        assertThat(LaunchCommand.text(List.of(
                        "-cdc-config=https://me:secret@a/in?token=secret", "-cdc-config", "http://a?secret", "d")))
                .isEqualTo("rqlited -cdc-config=https://***@a/in?*** -cdc-config http://a?*** d");
    }
}
