// SPDX-License-Identifier: Apache-2.0
package org.rqlite.security;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.springframework.security.crypto.bcrypt.BCrypt;

/// A password as the credentials file has it: plain, or hashed by bcrypt. Any thread.
///
/// bcrypt takes a tenth of a second, so the digest of what has matched is kept. Digests are compared in constant time.
public final class Password {
    private static final Pattern HASH_BEGIN = Pattern.compile("\\$2[abxy]?\\$\\d\\d\\$");
    private static final Pattern HASH = Pattern.compile("\\$2[aby]\\$(0[4-9]|1[0-6])\\$[./A-Za-z0-9]{53}");
    private static final int COST = 10;
    private static final int HASHED_BYTES_MAX = 72; // bcrypt looks no further

    private final String stored;
    private final boolean hashed;
    private final AtomicReference<byte[]> matched = new AtomicReference<>(new byte[0]);

    Password(String stored) {
        this.stored = stored;
        this.hashed = HASH_BEGIN.matcher(stored).lookingAt();
        if (!hashed) matched.set(digest(stored));
    }

    /// A hash for the credentials file.
    ///
    /// @return empty unless the password has 1 to 72 bytes
    public static Optional<String> hash(String password, SecureRandom random) {
        var bytes = password.getBytes(StandardCharsets.UTF_8);
        if (bytes.length == 0 || bytes.length > HASHED_BYTES_MAX) return Optional.empty();
        return Optional.of(BCrypt.hashpw(bytes, BCrypt.gensalt(COST, random)));
    }

    boolean isHashed() {
        return hashed;
    }

    /// Whether it begins as a hash, but is none that can be checked.
    boolean isDamaged() {
        return hashed && !HASH.matcher(stored).matches();
    }

    Optional<String> plain() {
        return hashed ? Optional.empty() : Optional.of(stored);
    }

    /// Whether this is known to be the password, without bcrypt.
    boolean isKnown(String given) {
        return MessageDigest.isEqual(digest(given), matched.get());
    }

    /// Whether this is the password, by bcrypt.
    boolean hashMatches(String given) {
        if (!BCrypt.checkpw(given, stored)) return false;
        matched.set(digest(given));
        return true;
    }

    /// Tells an attempt at this password from other attempts, and from the same attempt at another password.
    long fingerprint(Credentials given) {
        return ByteBuffer.wrap(digest(stored + ":" + given.username() + ":" + given.password()))
                .getLong();
    }

    private byte[] digest(String password) {
        try {
            var salted = (hashed ? stored : "") + password;
            return MessageDigest.getInstance("SHA-256").digest(salted.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("each JDK has SHA-256", e);
        }
    }
}
