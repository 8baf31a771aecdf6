// SPDX-License-Identifier: Apache-2.0
package org.rqlite.disco.consul;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.rqlite.api.TextEncoding;
import org.rqlite.disco.config.DiscoveryConfig;
import org.rqlite.disco.consul.ConsulConfig.Login;
import org.rqlite.disco.consul.ConsulConfig.Scope;
import org.rqlite.disco.consul.ConsulConfig.Token;

/// Reads `-disco-config` of the mode `consul-kv`, and what Consul's environment variables say where it is silent.
final class ConsulConfigReader {
    private final DiscoveryConfig json;
    private final ConsulEnvironment environment;

    private ConsulConfigReader(DiscoveryConfig json, ConsulEnvironment environment) {
        this.json = json;
        this.environment = environment;
    }

    /// What was read.
    ///
    /// @param config valid
    /// @param warnings one sentence each
    record Reading(ConsulConfig config, List<String> warnings) {}

    /// Reads all keys.
    ///
    /// @param discoKey must be one that Consul takes
    /// @throws org.rqlite.api.disco.DiscoveryConfigException with all faults
    static Reading read(DiscoveryConfig json, Map<String, String> variables, String discoKey) {
        var reader = new ConsulConfigReader(json, new ConsulEnvironment(variables));
        if (discoKey.startsWith("/"))
            json.fault("the discovery key must not begin with a slash: Consul does not accept such keys");
        var warnings = new ArrayList<String>();
        var address = new PlaceReader(json, reader.environment, warnings).read();
        var tls = reader.tls(address.encrypted());
        var scope = new Scope(
                json.text("datacenter"),
                json.text("namespace").or(() -> reader.environment.text("CONSUL_NAMESPACE")),
                json.text("partition").or(() -> reader.environment.text("CONSUL_PARTITION")));
        var config = new ConsulConfig(address.place(), tls, scope, reader.token(), reader.login());
        json.end();
        if (tls.filter(given -> !given.verified()).isPresent()) {
            warnings.add("Consul's certificate is not verified: verification is turned off by the config or"
                    + " by CONSUL_HTTP_SSL_VERIFY");
        }
        return new Reading(config, warnings);
    }

    private Optional<Tls> tls(boolean encrypted) {
        var tls = new TlsReader(json, environment).read();
        if (encrypted) return Optional.of(tls);
        // never a clear connection that somebody takes for an encrypted one
        if (json.section("tls_config").isGiven()) {
            json.fault("tls_config is given, but scheme is http: add \"scheme\": \"https\"");
        }
        return Optional.empty();
    }

    /// In this order, as Consul's own client has it.
    private Optional<Token> token() {
        var inConfig = json.text("token");
        return json.text("token_file")
                .flatMap(file -> content("token_file", file))
                .or(() -> inConfig)
                .or(() -> environment
                        .text("CONSUL_HTTP_TOKEN_FILE")
                        .flatMap(file -> content("CONSUL_HTTP_TOKEN_FILE", file)))
                .or(() -> environment.text("CONSUL_HTTP_TOKEN"))
                .map(Token::new);
    }

    private Optional<String> content(String name, String file) {
        try {
            var text = TextEncoding.decode(Files.readAllBytes(Path.of(file))).strip();
            if (text.isEmpty() || text.length() > 1000 || text.lines().count() > 1) {
                json.fault(name + " must name a file that holds a token on a single line: " + file);
                return Optional.empty();
            }
            return Optional.of(text);
        } catch (IOException | InvalidPathException _) {
            json.fault(name + " cannot be read: " + file);
            return Optional.empty();
        }
    }

    private Optional<Login> login() {
        var section = json.section("basic_auth");
        var user = section.text("username");
        var password = section.text("password").orElse("");
        if (section.isGiven() && user.isEmpty()) json.fault("basic_auth needs a username");
        if (json.isGiven()) return user.map(name -> new Login(name, password));
        // only without any config, as rqlite has it
        return environment.text("CONSUL_HTTP_AUTH").map(text -> {
            var colon = text.indexOf(':');
            return colon < 0 ? new Login(text, "") : new Login(text.substring(0, colon), text.substring(colon + 1));
        });
    }
}
