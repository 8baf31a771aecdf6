// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.rqlite.security.Permission;
import org.rqlite.security.Tls;
import org.rqlite.security.TlsConfig;
import org.rqlite.testkit.Authority;

/// Users and certificates that the nodes of a test share, and the flags that name them.
///
/// @param ca of the nodes and of HTTPS
/// @param node for all nodes, by the names that they have behind proxies
/// @param users has `admin` with all permissions, and a user for each permission by its name
public record Locks(Authority ca, Authority.Issued node, Path users) {
    /// Of each user.
    public static final String PASSWORD = "s3cret-of-all";

    static final String HOSTS = Authority.LOCAL + ",DNS:node,DNS:n1,DNS:n2,DNS:n3";

    /// What guards the node-to-node port.
    public enum Transport {
        PLAIN,
        TLS,
        MUTUAL
    }

    public static Locks make(Path folder) throws IOException {
        var ca = Authority.make(folder, "ca");
        var entry = "{\"username\":\"%s\",\"password\":\"%s\",\"perms\":[\"%s\"]}";
        var users = new ArrayList<>(List.of(entry.formatted("admin", PASSWORD, "all")));
        for (var permission : Permission.values())
            users.add(entry.formatted(permission.word(), PASSWORD, permission.word()));
        return new Locks(
                ca, ca.issue("node", HOSTS), Files.writeString(folder.resolve("users.json"), users.toString()));
    }

    /// The same with another certificate.
    Locks presenting(Authority.Issued other) {
        return new Locks(ca, other, users);
    }

    public List<String> auth() {
        return List.of("-auth", users.toString(), "-join-as", "join");
    }

    public List<String> https() {
        return files("http");
    }

    /// Each node is checked by the host that is dialed.
    List<String> between(Transport transport) {
        return switch (transport) {
            case PLAIN -> List.of();
            case TLS -> files("node");
            case MUTUAL -> all(files("node"), List.of("-node-verify-client", "-node-verify-common-name", "node"));
        };
    }

    /// Users, and one name for all nodes wherever they are.
    public List<String> anywhere(Transport transport) {
        return all(auth(), between(transport), List.of("-node-verify-server-name", "node"));
    }

    @SafeVarargs
    public static List<String> all(List<String>... parts) {
        var all = new ArrayList<String>();
        for (var part : parts) all.addAll(part);
        return all;
    }

    /// Of a client without a certificate.
    static SSLContext trusting(Path authority) {
        var verify = new TlsConfig.Verify(true, "");
        return Tls.read("http", new TlsConfig(Optional.empty(), Optional.of(authority), verify, verify))
                .context();
    }

    private List<String> files(String port) {
        return List.of(
                "-" + port + "-cert",
                node.certificate().toString(),
                "-" + port + "-key",
                node.key().toString(),
                "-" + port + "-ca-cert",
                ca.own().certificate().toString());
    }
}
