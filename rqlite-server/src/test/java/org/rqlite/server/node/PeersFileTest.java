// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rqlite.api.Peer;
import org.rqlite.store.StoreException;

class PeersFileTest {
    @TempDir
    Path data;

    @Test
    void listsNobodyWithoutAFile() {
        assertThat(PeersFile.read(data)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"UTF-8,false", "UTF-8,true", "UTF-16LE,true", "UTF-16BE,true"})
    void readsTheFileAsEditorsSaveIt(Charset charset, boolean hasMark) throws IOException {
        var json = """
                [{"id": "1", "address": "10.1.0.1:4002", "non_voter": false},\r
                 {"id": "zwölf", "address": "[::1]:4002"},\r
                 {"id": "3", "address": "rqlite-2.rqlite:4002", "non_voter": true}]
                """;
        Files.writeString(file(), (hasMark ? "\uFEFF" : "") + json, charset);

        assertThat(PeersFile.read(data))
                .containsExactly(
                        new Peer("1", "", "10.1.0.1:4002", true),
                        new Peer("zwölf", "", "[::1]:4002", true),
                        new Peer("3", "", "rqlite-2.rqlite:4002", false));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                                           | it is not a JSON array
            {"id":"1","address":"h:1"}                                   | it is not a JSON array
            []                                                           | need at least one voter in configuration
            [{"id":"1","address":"h:1","non_voter":true}]                | need at least one voter in configuration
            [{"address":"h:1"}]                                          | empty ID in configuration
            [{"id":1,"address":"h:1"}]                                   | an id must stand in quotes
            [{"id":"1"}]                                                 | empty address in configuration
            [{"id":"1","address":"http://h:1"}]                          | protocol specified in address
            [{"id":"1","address":"h"}]                                   | invalid address in configuration
            [{"id":"1","address":"h:1","non_voter":"true"}]              | non_voter must be true or false
            [{"id":"1","address":"h:1"},{"id":"1","address":"h:2"}]      | found duplicate ID in configuration
            [{"id":"1","address":"h:1"},{"id":"2","address":"h:1"}]      | found duplicate address in configuration
            """)
    void refusesAWrongFile(String json, String fault) throws IOException {
        var file = Files.writeString(file(), json);

        assertThatThrownBy(() -> PeersFile.read(data))
                .isInstanceOf(StoreException.class)
                .hasMessageStartingWith("failed to read peers file: " + fault)
                .hasMessageContaining(file.toString());
    }

    private Path file() throws IOException {
        return Files.createDirectories(data.resolve("raft")).resolve("peers.json");
    }
}
