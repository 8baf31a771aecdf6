// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.command;

import java.io.PrintStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.rqlite.api.text.GoDuration;
import org.rqlite.backup.BackupException;
import org.rqlite.backup.BackupPlace;
import org.rqlite.backup.BackupProof;
import org.rqlite.backup.BackupSource;
import org.rqlite.backup.TableRestore;
import org.rqlite.formation.join.ApiClient;
import org.rqlite.security.Credentials;
import org.rqlite.security.SecurityFileException;
import org.rqlite.security.Tls;
import org.rqlite.security.TlsConfig;
import org.rqlite.server.logging.LogConfig;
import org.rqlite.server.logging.LogFormat;
import org.rqlite.server.logging.Logging;
import org.rqlite.server.logging.RaftLogLevel;
import org.rqlite.server.node.StartException;
import org.rqlite.server.process.ExitCode;

/// `rqlited backup`: lists and verifies backups, restores tables from one, and ends a suspension of backups.
///
/// @param arguments behind the first word
/// @param output takes what was found
/// @param error takes what is wrong
record BackupCommand(List<String> arguments, PrintStream output, PrintStream error) {
    private static final String USAGE = """
            usage: rqlited backup verify BACKUP
                   rqlited backup list FILE|URL|-config FILE
                   rqlited backup restore -to URL -table NAME [-table NAME ...] [-replace] BACKUP
                   rqlited backup resume -config FILE CLUSTER-ID
            verify   downloads a backup into TMPDIR, checks its SHA-256, runs PRAGMA quick_check, and prints its
                     tables with their row counts; it fails if the backup is damaged or holds no rows
            list     prints the times and names of the stored backups, the oldest first
            restore  copies tables with their indexes and triggers from a backup into a running cluster, all of
                     them in one transaction, and changes no other table
            resume   lets a cluster that started empty after a failed restore replace and delete the stored backups
            BACKUP is one of these:
              FILE|URL             a path, s3://BUCKET/KEY, gs://BUCKET/NAME or https://HOST/PATH; credentials
                                   come from the environment
              -config FILE [NAME]  an -auto-backup or -auto-restore file, and a name that list prints; the
                                   default is the backup that -auto-restore would use
            Options:
              -timeout DURATION    time limit for the download, and for each request to the node (default 1h)
              -extensions-path PATHS
                                   the SQLite extensions that the database needs, as for a node
              -to URL              the HTTP API of any node, such as http://localhost:4001
              -table NAME          a table to restore
              -replace             drop existing tables of these names; otherwise the restore is refused
              -user NAME           a user with the permission load; the password is read from RQLITE_PASSWORD
              -ca-cert FILE        the authority that signed the node's certificate
              -client-cert FILE, -client-key FILE
                                   the certificate and key for a node that verifies its clients
            The exit status is 0 on success, 1 on failure, and 2 for an invalid command line.
            """;

    /// The command line is invalid.
    private static final class Misuse extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Misuse(String message) {
            super(message);
        }
    }

    ExitCode run() {
        if (arguments.stream().anyMatch(word -> word.matches("--?h(elp)?"))) {
            output.print(USAGE);
            return ExitCode.CLEAN;
        }
        try {
            var options = new CommandOptions(arguments.stream().skip(1).toList());
            var timeout = GoDuration.parse(value(options, "timeout").orElse("1h"))
                    .filter(Duration::isPositive)
                    .orElseThrow(() -> new Misuse("-timeout must be a duration such as 10m"));
            return switch (arguments.isEmpty() ? "" : arguments.getFirst()) {
                case "verify" -> verify(extensions(options), place(options), timeout);
                case "list" -> list(place(options), timeout);
                case "restore" -> restore(options, timeout);
                case "resume" -> resume(place(options), timeout);
                default -> throw new Misuse("rqlited backup has the commands list, restore, resume and verify");
            };
        } catch (Misuse e) {
            error.println(e.getMessage());
            error.print(USAGE);
            return ExitCode.USAGE;
        }
    }

    private ExitCode verify(List<Path> extensions, BackupPlace place, Duration timeout) {
        return attempt(
                "not verified: ", source -> proof(source, timeout, extensions).verify(place));
    }

    private ExitCode list(BackupPlace place, Duration timeout) {
        if (place instanceof BackupPlace.Configured(var _, var name) && name.isPresent())
            throw new Misuse("list takes either -config or a path or URL");
        return attempt("not listed: ", source -> source.list(place, timeout).forEach(output::println));
    }

    private ExitCode resume(BackupPlace place, Duration timeout) {
        var id = place instanceof BackupPlace.Configured(var _, var name) ? name.orElse("") : "";
        if (!id.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}"))
            throw new Misuse("resume needs -config, and the cluster ID from the leader's message about its backups");
        return attempt("not resumed: ", source -> {
            var location = source.resume(place, UUID.fromString(id), timeout);
            output.println("cluster " + id + " may now replace and delete the backups at " + location);
        });
    }

    private ExitCode restore(CommandOptions options, Duration timeout) {
        var tables = options.values("table");
        if (tables.isEmpty())
            throw new Misuse("name the tables with -table; to restore a whole backup, send it to /db/load");
        var node = node(value(options, "to").orElse(""));
        var user = value(options, "user")
                .map(name -> new Credentials(name, System.getenv().getOrDefault("RQLITE_PASSWORD", "")))
                .orElse(Credentials.ANONYMOUS);
        var tls = tls(options, node);
        var replace = options.isSet("replace");
        var extensions = extensions(options);
        var place = place(options);
        return attempt("restore failed: ", source -> {
            var client = new ApiClient(tls.map(config -> Tls.read("http", config)), () -> user);
            new TableRestore(new LoadClient(client, node, timeout), tables, replace, output)
                    .run(proof(source, timeout, extensions), place);
        });
    }

    private static String node(String url) {
        try {
            if (url.matches("https?://[^@?#]+") && new URI(url).getHost() != null) return url.replaceFirst("/+$", "");
        } catch (URISyntaxException _) { // told below
        }
        throw new Misuse("-to must be the URL of a node, such as http://localhost:4001, without user or password");
    }

    private static Optional<TlsConfig> tls(CommandOptions options, String node) {
        var authorities = value(options, "ca-cert").map(Path::of);
        var certificate = value(options, "client-cert").map(Path::of);
        var key = value(options, "client-key").map(Path::of);
        if (certificate.isPresent() != key.isPresent()) throw new Misuse("give both -client-cert and -client-key");
        if (authorities.isEmpty() && key.isEmpty()) return Optional.empty();
        if (!node.startsWith("https")) throw new Misuse("certificates need an https:// URL in -to");
        var own = certificate.map(file -> new TlsConfig.Pair(file, key.orElseThrow()));
        var verified = new TlsConfig.Verify(true, "");
        return Optional.of(new TlsConfig(own, authorities, verified, verified));
    }

    /// To be called when all other options are taken.
    private static BackupPlace place(CommandOptions options) {
        var config = value(options, "config");
        var words = options.rest();
        for (var word : words) {
            if (word.startsWith("-"))
                throw new Misuse("flag provided but not defined: -" + word.replaceAll("(?s)^--?|=.*", ""));
        }
        if (words.size() > 1 || (words.isEmpty() && config.isEmpty()))
            throw new Misuse("name one backup, or give -config");
        if (config.isEmpty()) return new BackupPlace.Address(words.getFirst());
        return new BackupPlace.Configured(Path.of(config.get()), words.stream().findFirst());
    }

    private static Optional<String> value(CommandOptions options, String name) {
        var values = options.values(name);
        if (values.contains("")) throw new Misuse("flag needs an argument: -" + name);
        return values.isEmpty() ? Optional.empty() : Optional.of(values.getLast());
    }

    private static List<Path> extensions(CommandOptions options) {
        return value(options, "extensions-path").stream()
                .flatMap(list -> Stream.of(list.split(",", 0)))
                .map(Path::of)
                .toList();
    }

    private BackupProof proof(BackupSource source, Duration timeout, List<Path> extensions) {
        var scratch = Path.of(System.getenv().getOrDefault("TMPDIR", System.getProperty("java.io.tmpdir")));
        return new BackupProof(source, timeout, scratch, output, extensions);
    }

    private ExitCode attempt(String failure, Consumer<BackupSource> work) {
        try (var _ = Logging.start(new LogConfig(LogFormat.LINE, RaftLogLevel.of("WARN")), error)) {
            work.accept(new BackupSource(Launch.plugins().storage()));
            return ExitCode.CLEAN;
        } catch (BackupException | StartException | SecurityFileException e) {
            error.println(failure + String.valueOf(e.getMessage()).replaceAll("[\\p{Cc}&&[^\\n]]", "?"));
            return ExitCode.START_FAILED;
        }
    }
}
