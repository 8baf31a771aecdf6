// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.node;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.rqlite.api.Peer;
import org.rqlite.api.disco.HostPort;
import org.rqlite.disco.config.JsonDocument;
import org.rqlite.store.StoreException;
import org.rqlite.store.recovery.Startup;

/// Reads `raft/peers.json`, with rqlite's checks and its words for them.
public final class PeersFile {
    private static final String FORM = "[{\"id\": \"1\", \"address\": \"host1:4002\", \"non_voter\": false}]";

    private PeersFile() {}

    /// Reads the file of a data directory.
    ///
    /// @return the listed nodes; none if there is no file
    /// @throws StoreException if the file cannot be read or is wrong
    public static List<Peer> read(Path dataFolder) {
        var file = Startup.peersFile(dataFolder);
        if (!Files.exists(file)) return List.of();
        try (var in = Files.newInputStream(file)) {
            return parse(text(in.readNBytes(JsonDocument.CHARACTERS_MAX)));
        } catch (IOException | IllegalArgumentException e) {
            throw new StoreException(
                    "failed to read peers file: %s: correct %s, which must look like %s"
                            .formatted(e.getMessage(), file, FORM),
                    e);
        }
    }

    /// Editors on Windows begin a file with a byte order mark, and some write UTF-16.
    private static String text(byte[] bytes) {
        var isUtf16 = bytes.length > 1 && (bytes[0] & 0xfe) == 0xfe;
        return new String(bytes, isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8).replace("\uFEFF", "");
    }

    private static List<Peer> parse(String json) {
        var document = JsonDocument.parse(json)
                .filter(_ -> json.strip().startsWith("["))
                .orElseThrow(() -> new IllegalArgumentException("it is not a JSON array"));
        var peers = new ArrayList<Peer>();
        for (var entry : document.values()) {
            var peer = peer(entry);
            if (peers.stream().anyMatch(other -> other.id().equals(peer.id())))
                throw new IllegalArgumentException("found duplicate ID in configuration: " + peer.id());
            if (peers.stream().anyMatch(other -> other.raftAddress().equals(peer.raftAddress())))
                throw new IllegalArgumentException("found duplicate address in configuration: " + peer.raftAddress());
            peers.add(peer);
        }
        if (peers.stream().noneMatch(Peer::voter))
            throw new IllegalArgumentException("need at least one voter in configuration");
        return peers;
    }

    private static Peer peer(JsonDocument entry) {
        if (entry.whole("id").isPresent()) throw new IllegalArgumentException("an id must stand in quotes");
        var id = entry.text("id").orElse("");
        var address = entry.text("address").orElse("");
        if (id.isEmpty()) throw new IllegalArgumentException("empty ID in configuration");
        if (address.isEmpty()) throw new IllegalArgumentException("empty address in configuration");
        if (address.contains("://")) throw new IllegalArgumentException("protocol specified in address: " + address);
        if (HostPort.parse(address).isEmpty())
            throw new IllegalArgumentException("invalid address in configuration: " + address);
        if (entry.text("non_voter").isPresent() || entry.whole("non_voter").isPresent())
            throw new IllegalArgumentException("non_voter must be true or false, without quotes");
        return new Peer(id, "", address, !entry.toggle("non_voter").orElse(false));
    }
}
