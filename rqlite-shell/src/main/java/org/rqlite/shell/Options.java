// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.rqlite.api.net.Web;
import org.rqlite.api.text.GoDuration;
import org.rqlite.security.SecurityFileException;
import org.rqlite.security.Tls;
import org.rqlite.security.TlsConfig;
import org.rqlite.shell.command.Syntax;
import org.rqlite.shell.command.Words;
import org.rqlite.shell.failure.ShellException;
import org.rqlite.shell.http.Nodes;
import org.rqlite.shell.output.Mode;
import org.rqlite.shell.output.Screen;
import picocli.CommandLine.ParseResult;

/// The command line and the variables that stand in for it. A method throws [ShellException] if its part is wrong.
final class Options {
    private static final Pattern ADDRESS =
            Pattern.compile("(?:(?<scheme>[^:/]*)://|//)?(?<host>\\[[^\\]]+]|[\\w.-]*)(?::(?<port>\\d+))?/?");
    private static final int PORT_MAX = 65_535;

    private final ParseResult parsed;
    private final Map<String, String> environment;

    Options(List<String> arguments, Map<String, String> environment) {
        this.parsed = syntax().parse(arguments);
        this.environment = environment;
    }

    static Syntax syntax() {
        return new Syntax(
                        "rqlite [OPTIONS] [STATEMENT|.COMMAND]...",
                        "Runs SQL on an rqlite cluster: from the arguments, a file, a pipe or a prompt.")
                .option("-H --host HOST", "The host of a node (default: 127.0.0.1)")
                .option("-p --port PORT", "The port of its HTTP API (default: 4001)")
                .option("-s --scheme SCHEME", "http (the default) or https")
                .option("-P --prefix PATH", "The path of the API behind a proxy")
                .option("-a --alternatives LIST", "Other nodes, as host:port,host:port")
                .option("-u --user USER", "The user, or user:password")
                .option("-c --ca-cert FILE", "The certificate authorities to trust")
                .option("-d --client-cert FILE", "The certificate to present")
                .option("-k --client-key FILE", "The key of that certificate")
                .option("-i --insecure", "Do not verify the node's certificate")
                .option(
                        "-t --http-timeout TIME",
                        "How long to wait for an answer (default: 30s for piped input, otherwise no limit)")
                .option("-f --file FILE", "Run FILE after the arguments; - is stdin")
                .option("-m --mode MODE", "box, column, csv, json, line or markdown")
                .option("-v --version", "Print the version")
                .option("-h --help", "Print this help")
                .footer(
                        "",
                        "Variables: RQLITE_HOST ([scheme://]host[:port]), RQLITE_USER, RQLITE_PASSWORD.",
                        "Exit codes: 1 failed, 2 wrong usage, 3 no node answers, 4 outcome unknown.",
                        "'rqlite .help' lists the commands, and docs/shell.md is the manual.");
    }

    boolean has(String flag) {
        return parsed.matchedOptionValue(flag, false);
    }

    private String text(String name) {
        return parsed.matchedOptionValue(name, "");
    }

    List<String> entries() {
        return Syntax.operands(parsed);
    }

    List<String> files() {
        return parsed.hasMatchedOption("--file")
                ? parsed.matchedOption("--file").originalStringValues()
                : List.of();
    }

    Optional<Mode> mode() {
        return parsed.hasMatchedOption("--mode") ? Optional.of(Mode.of(text("--mode"))) : Optional.empty();
    }

    Duration timeout(Screen.Input input) {
        var text = parsed.matchedOptionValue("--http-timeout", input == Screen.Input.PIPE ? "30s" : "0");
        return GoDuration.parse(text)
                .or(() -> GoDuration.parse(text + "s"))
                .filter(time -> !time.isNegative())
                .orElseThrow(() ->
                        new ShellException("--http-timeout must be a duration such as 30s or 5m, not '" + text + "'"));
    }

    Nodes nodes() {
        var variable = environment.getOrDefault("RQLITE_HOST", "").strip();
        var flagged =
                variable.isEmpty() || Stream.of("--host", "--port", "--scheme").anyMatch(parsed::hasMatchedOption);
        var first = flagged
                ? address("--host", parsed.matchedOptionValue("--host", "127.0.0.1"))
                : address("RQLITE_HOST", variable);
        var scheme = parsed.matchedOptionValue("--scheme", first.scheme().isEmpty() ? "http" : first.scheme());
        if (!scheme.equals("http") && !scheme.equals("https"))
            throw new ShellException("unsupported protocol " + scheme);
        var all = new ArrayList<>(
                List.of(new Address(first.scheme(), first.host(), parsed.matchedOptionValue("--port", first.port()))));
        for (var other : text("--alternatives").split(",", -1))
            if (!other.isBlank()) all.add(address("--alternatives", other.strip()));
        if (all.stream()
                .anyMatch(each -> !each.scheme().isEmpty() && !each.scheme().equals(scheme)))
            throw new ShellException("all nodes must have the scheme " + scheme);
        var prefix = ("/" + text("--prefix") + "/").replaceAll("/+", "/");
        if (!prefix.matches("[^\\s?#]*")) throw new ShellException("--prefix must be a path, such as /rqlite/");
        return new Nodes(
                scheme,
                all.stream().map(each -> each.host() + ":" + each.port()).toList(),
                prefix);
    }

    private record Address(String scheme, String host, String port) {
        Address {
            if (!port.matches("\\d{1,5}") || Integer.parseInt(port) > PORT_MAX)
                throw new ShellException("port number " + port + " is outside of valid range [0, 65535]");
        }
    }

    private static Address address(String source, String text) {
        var parts = ADDRESS.matcher(text.matches("\\p{XDigit}*:\\p{XDigit}*:[^/@]*") ? "[" + text + "]" : text);
        if (!parts.matches())
            throw new ShellException(
                    source + " must be [scheme://]host[:port]; give a user with -u and a path with -P");
        if (parts.group("host").isEmpty()) throw new ShellException(source + " does not contain a hostname");
        return new Address(
                Objects.requireNonNullElse(parts.group("scheme"), ""),
                parts.group("host"),
                Objects.requireNonNullElse(parts.group("port"), "4001"));
    }

    /// `user:password`, or empty.
    ///
    /// @param asking returns the password of a user
    String login(UnaryOperator<String> asking) {
        var user = parsed.matchedOptionValue("--user", environment.getOrDefault("RQLITE_USER", ""));
        if (user.isEmpty() || user.contains(":")) return user;
        return user + ":" + Objects.requireNonNullElseGet(environment.get("RQLITE_PASSWORD"), () -> asking.apply(user));
    }

    boolean namesTls() {
        return has("--insecure") || !(text("--ca-cert") + text("--client-cert") + text("--client-key")).isEmpty();
    }

    Web web() {
        if (!namesTls()) return new Web(environment, "");
        if (file("--client-key").isPresent() && file("--client-cert").isEmpty())
            throw new ShellException("--client-key needs --client-cert");
        var own = file("--client-cert")
                .map(certificate ->
                        new TlsConfig.Pair(certificate, file("--client-key").orElse(certificate)));
        var verify = new TlsConfig.Verify(!has("--insecure"), "");
        try {
            return Web.with(
                    environment,
                    Tls.read("http", new TlsConfig(own, file("--ca-cert"), verify, verify))
                            .context()
                            .getSocketFactory());
        } catch (SecurityFileException e) {
            throw new ShellException(String.valueOf(e.getMessage()));
        }
    }

    private Optional<Path> file(String name) {
        return Optional.of(text(name)).filter(text -> !text.isEmpty()).map(Words::path);
    }
}
