// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLInvalidAuthorizationSpecException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.it.TestNode;
import org.rqlite.it.cluster.Locks;
import org.rqlite.jdbc.RqliteDataSource;
import org.rqlite.testkit.Authority;
import org.rqlite.testkit.Eventually;

/// The driver at a node that wants HTTPS, a certificate and a password.
@Timeout(300)
class DriverSecurityIT {
    private static Locks locks;
    private static Authority.Issued client;
    private static TestNode node;

    @TempDir
    static Path folder;

    @BeforeAll
    static void startNode() throws IOException {
        var made = Locks.make(folder);
        locks = new Locks(made.ca(), made.ca().issue("node", "subjectAltName=IP:127.0.0.1"), made.users());
        client = locks.ca().issue("client", "extendedKeyUsage=clientAuth");
        node = new TestNode(folder.resolve("data"));
        node.flags(Locks.all(List.of("-auth", locks.users().toString(), "-http-verify-client"), locks.https()));
        node.launch();
        Eventually.passes(() -> assertThatCode(() -> run(source(), "CREATE TABLE IF NOT EXISTS t (a)"))
                .doesNotThrowAnyException());
    }

    @AfterAll
    static void stopNode() {
        node.close();
    }

    @Test
    void takesTheUrlOfRqlitesOwnDriver() throws SQLException {
        var url =
                "jdbc:rqlite:https://%s?user=admin&password=%s&cacert=%s&clientCert=%s&clientKey=%s&timeoutSec=60&connectTimeout=1m"
                        .formatted(
                                node.api(),
                                Locks.PASSWORD,
                                locks.ca().own().certificate(),
                                client.certificate(),
                                client.key());

        try (var connection = DriverManager.getConnection(url)) {
            assertThat(DriverFailoverIT.first(connection, "SELECT length('" + "x".repeat(100_000) + "')"))
                    .isEqualTo(100_000);
            assertThat(connection.getMetaData().getURL())
                    .startsWith("jdbc:rqlite:sqlite://")
                    .doesNotContain(Locks.PASSWORD);
        }
    }

    @Test
    void takesKeyStores() throws Exception {
        var keys = folder.resolve("client.p12").toString();
        var export = new ProcessBuilder(
                "openssl",
                "pkcs12",
                "-export",
                "-in",
                client.certificate().toString(),
                "-inkey",
                client.key().toString(),
                "-passout",
                "pass:keys",
                "-out",
                keys);
        assertThat(export.start().waitFor()).isZero();
        var trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        try (var in = Files.newInputStream(locks.ca().own().certificate());
                var out = Files.newOutputStream(folder.resolve("ca.p12"))) {
            trusted.setCertificateEntry(
                    "ca", CertificateFactory.getInstance("X.509").generateCertificate(in));
            trusted.store(out, "trust".toCharArray());
        }
        var source =
                new RqliteDataSource("jdbc:rqlite://" + node.api() + "?tls=true&user=admin&password=" + Locks.PASSWORD);
        source.setConnectTimeout("1m");
        source.setKeyStore(keys);
        source.setKeyStorePassword("keys");
        source.setTrustStore(folder.resolve("ca.p12").toString());
        source.setTrustStorePassword("trust");

        run(source, "INSERT INTO t VALUES (1)");

        source.setKeyStorePassword("not-this-one");
        assertThatThrownBy(source::getConnection)
                .hasMessageContaining("cannot use keyStore=" + keys)
                .hasMessageNotContaining("not-this-one");
    }

    @Test
    void aUserWhoMayOnlyQueryCannotWrite() throws SQLException {
        var source = source();
        source.setUser("query");

        run(source, "SELECT * FROM t");

        assertThat(catchThrowableOfType(SQLException.class, () -> run(source, "INSERT INTO t VALUES (1)"))
                        .getSQLState())
                .isEqualTo("25006");
    }

    @Test
    void aWrongPasswordIsRefusedWhenConnecting() {
        var error = catchThrowableOfType(
                SQLInvalidAuthorizationSpecException.class, () -> source().getConnection("execute", "guessed"));

        assertThat(error.getSQLState()).isEqualTo("28000");
        assertThat(error.getMessage()).contains("password").doesNotContain("guessed");
    }

    @Test
    void cancelReachesTheNodeWithCertificateAndPassword() throws Exception {
        try (var connection = source().getConnection();
                var statement = connection.createStatement()) {
            var running = CompletableFuture.supplyAsync(() -> catchThrowableOfType(
                    SQLException.class, () -> statement.execute("INSERT INTO t " + DriverNodeIT.ENDLESS)));
            Eventually.pause(Duration.ofMillis(300));

            while (!running.isDone()) {
                statement.cancel();
                Eventually.pause(Duration.ofMillis(20));
            }

            assertThat(running.get().getSQLState())
                    .as(running.get().getMessage())
                    .isEqualTo("57014");
        }
    }

    @Test
    void refusesANodeWithAnotherNameOrAuthority() {
        assertRefused(
                source -> source.setUrl("jdbc:rqlite://localhost:" + node.httpPort()),
                "TLS has failed",
                "No name matching localhost");
        assertRefused(source -> source.setCacert(null), "TLS has failed", "certification path");
    }

    @Test
    void saysWhatIsMissing() {
        assertRefused(source -> source.setUrl("jdbc:rqlite://" + node.api() + "?keyStore=x"), "not both");
        assertRefused(source -> source.setClientKey(client.certificate().toString()), "clientKey=", "PKCS #8");
        assertRefused(source -> source.setCacert(folder.resolve("missing").toString()), "cacert=", "NoSuchFile");
        assertRefused(
                source -> {
                    source.setClientCert(null);
                    source.setClientKey(null);
                },
                node.api());
        assertThatThrownBy(() -> DriverManager.getConnection("jdbc:rqlite://" + node.api()))
                .hasMessageContaining("tls=true");
    }

    private static void assertRefused(Consumer<RqliteDataSource> change, String... words) {
        var source = source();
        change.accept(source);

        var error = catchThrowableOfType(SQLException.class, source::getConnection);

        assertThat(error.getSQLState()).isEqualTo("08001");
        assertThat(error.getMessage()).contains(words).doesNotContain(Locks.PASSWORD);
    }

    private static RqliteDataSource source() {
        var source = new RqliteDataSource("jdbc:rqlite://" + node.api());
        source.setUser("admin");
        source.setPassword(Locks.PASSWORD);
        source.setConnectTimeout("30s");
        source.setTls(true);
        source.setCacert(locks.ca().own().certificate().toString());
        source.setClientCert(client.certificate().toString());
        source.setClientKey(client.key().toString());
        return source;
    }

    private static void run(DataSource source, String sql) throws SQLException {
        try (var connection = source.getConnection();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
