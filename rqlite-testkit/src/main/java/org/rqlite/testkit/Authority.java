// SPDX-License-Identifier: Apache-2.0
package org.rqlite.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/// A certificate authority of a test, run by `openssl`, so that the files are those that users have.
///
/// @param folder gets all files
/// @param own its certificate and key
public record Authority(Path folder, Issued own) {
    /// The hosts of a certificate for this machine.
    public static final String LOCAL = "subjectAltName=DNS:localhost,IP:127.0.0.1";

    private static final String EC = "genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256";
    private static final String SIGNS = "basicConstraints=critical,CA:TRUE";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyMMddHHmmss'Z'").withZone(ZoneOffset.UTC);

    /// Two PEM files.
    public record Issued(Path certificate, Path key) {}

    /// Makes one that signs itself.
    public static Authority make(Path folder, String name) {
        var own = new Issued(folder.resolve(name + ".crt"), folder.resolve(name + ".key"));
        shell(
                folder,
                "openssl %s > %s.key; openssl req -x509 -key %2$s.key -subj /CN=%2$s -days 3650 -out %2$s.crt"
                        .formatted(EC, name));
        return new Authority(folder, own);
    }

    /// Makes one below this.
    public Authority intermediate(String name) {
        return new Authority(folder, issue(name, SIGNS));
    }

    /// Issues a certificate that is valid for a year.
    ///
    /// @param extensions lines as `openssl` takes them, such as [#LOCAL]
    public Issued issue(String commonName, String extensions) {
        return issue(commonName, extensions, EC, -1, 365);
    }

    /// Issues one for this machine that is valid between two days, counted from now.
    public Issued issueForDays(int first, int last) {
        return issue("dated", LOCAL, EC, first, last);
    }

    /// Issues one for this machine, for the key that `openssl` prints with these arguments.
    public Issued issueForKey(String arguments) {
        return issue("keyed", LOCAL, arguments, -1, 365);
    }

    /// Runs `openssl req -x509` in the folder with more arguments, for a certificate that [#issue] cannot make.
    ///
    /// @param name of both files
    public Issued request(String name, String arguments) {
        shell(folder, "openssl req -x509 -nodes -keyout %1$s.key -out %1$s.crt %2$s".formatted(name, arguments));
        return new Issued(folder.resolve(name + ".crt"), folder.resolve(name + ".key"));
    }

    private Issued issue(String commonName, String extensions, String key, int firstDay, int lastDay) {
        try {
            var home = Files.createTempDirectory(folder, commonName);
            Files.writeString(
                    home.resolve("ca.conf"),
                    "[ours]\ndatabase=index\nserial=serial\npolicy=names\n[names]\ncommonName=supplied\n");
            Files.writeString(home.resolve("extensions"), extensions + "\n");
            shell(home, """
                    touch index; openssl %s > tls.key; openssl req -new -key tls.key -subj /CN=%s -out request
                    openssl ca -batch -config ca.conf -name ours -md sha256 -rand_serial -outdir . -extfile extensions \
                      -cert '%s' -keyfile '%s' -startdate %s -enddate %s -in request -out tls.crt
                    """.formatted(key, commonName, own.certificate(), own.key(), day(firstDay), day(lastDay)));
            return new Issued(home.resolve("tls.crt"), home.resolve("tls.key"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String day(int fromNow) {
        return TIME.format(Instant.now().plus(Duration.ofDays(fromNow)));
    }

    private static void shell(Path folder, String commands) {
        try {
            var process = new ProcessBuilder("sh", "-ec", "umask 077; " + commands)
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .start();
            var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.waitFor() != 0) throw new AssertionError(commands + ": " + output);
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
