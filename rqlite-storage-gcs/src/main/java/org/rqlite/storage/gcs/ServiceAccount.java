// SPDX-License-Identifier: Apache-2.0
package org.rqlite.storage.gcs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.Base64;
import org.rqlite.disco.config.JsonDocument;

/// The key file of a service account, by which it proves who it is (RFC 7523).
final class ServiceAccount {
    private static final String SCOPE = "https://www.googleapis.com/auth/devstorage.read_write";
    private static final int VALID_SECONDS = 3600;

    private final String email;
    private final PrivateKey key;
    private final URI tokens;

    private ServiceAccount(String email, PrivateKey key, URI tokens) {
        this.email = email;
        this.key = key;
        this.tokens = tokens;
    }

    // no message names the path: some put the key itself in its place
    static ServiceAccount read(String path) throws IOException {
        var cure = ": give the path of a service account's key in JSON";
        if (!new File(path).isFile() || !new File(path).canRead())
            throw new IOException("the key file cannot be read" + cure);
        try {
            var fields = GcsClient.json(Files.newInputStream(Path.of(path)));
            var der = Base64.getMimeDecoder()
                    .decode(GcsClient.required(fields, "private_key").replaceAll("-----[A-Z ]+-----", ""));
            return new ServiceAccount(
                    GcsClient.required(fields, "client_email"),
                    KeyFactory.getInstance("RSA").generatePrivate(new PKCS8EncodedKeySpec(der)),
                    new URI(fields.text("token_uri").orElse("https://oauth2.googleapis.com/token")));
        } catch (GeneralSecurityException | IllegalArgumentException _) {
            throw new IOException("private_key is not an RSA key in PKCS#8 format" + cure);
        } catch (IOException | URISyntaxException e) {
            throw new IOException(e.getMessage() + cure, e);
        }
    }

    /// The request for an access token.
    GcsRequest tokenRequest(Instant now) {
        var claims = "{\"iss\":%s,\"scope\":\"%s\",\"aud\":%s,\"iat\":%s,\"exp\":%s}"
                .formatted(
                        JsonDocument.quoted(email),
                        SCOPE,
                        JsonDocument.quoted(tokens.toString()),
                        now.getEpochSecond(),
                        now.getEpochSecond() + VALID_SECONDS);
        var signed =
                encoded("{\"alg\":\"RS256\",\"typ\":\"JWT\"}".getBytes(UTF_8)) + "." + encoded(claims.getBytes(UTF_8));
        var form = "grant_type=urn%3Aietf%3Aparams%3Aoauth%3Agrant-type%3Ajwt-bearer&assertion=" + signed + "."
                + encoded(signature(signed));
        return new GcsRequest(tokens)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .post(form);
    }

    private byte[] signature(String text) {
        try {
            var signature = Signature.getInstance("SHA256withRSA");
            signature.initSign(key);
            signature.update(text.getBytes(UTF_8));
            return signature.sign();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String encoded(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
