// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.security;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.rqlite.formation.join.JoinTarget;
import org.rqlite.security.Authorizer;
import org.rqlite.security.Credentials;
import org.rqlite.security.Reloaded;
import org.rqlite.security.SecurityFileException;
import org.rqlite.server.flags.CommandLine;

/// Who this node is when it joins or leaves a cluster: the user of `-join-as`, or else of the first URL of `-join`
/// that has one.
///
/// @param name empty for nobody
/// @param file of the password, which counts first
/// @param given the password of the variable or the URL, which counts next
/// @param authorizer may have the password plain
record JoinUser(String name, Optional<Reloaded<String>> file, Optional<Credentials> given, Authorizer authorizer)
        implements Supplier<Credentials> {
    private static final String VARIABLE = "RQLITE_JOIN_PASSWORD";

    /// @throws SecurityFlagException if `-join-as` names a user whose password is nowhere
    static JoinUser of(CommandLine line, Map<String, String> environment, Authorizer authorizer) {
        var name = line.word("join-as");
        if (name.isEmpty()) {
            var ofUrl = line.entries("join").stream()
                    .flatMap(entry -> JoinTarget.parse(entry).stream())
                    .flatMap(target -> target.credentials().stream())
                    .findFirst();
            return new JoinUser(ofUrl.map(Credentials::username).orElse(""), Optional.empty(), ofUrl, authorizer);
        }
        var user = new JoinUser(
                name,
                Security.path(line, "join-password-file").map(JoinUser::read),
                Optional.ofNullable(environment.get(VARIABLE))
                        .filter(password -> !password.isEmpty())
                        .map(password -> new Credentials(name, password)),
                authorizer);
        if (!user.get().isAnonymous()) return user;
        throw new SecurityFlagException(
                "the -join-as user has no plain-text password in the -auth file: check the name, or"
                        + " give the password with -join-password-file or "
                        + VARIABLE);
    }

    private static Reloaded<String> read(Path file) {
        return Reloaded.read(
                "join password",
                List.of(file),
                texts -> texts.getOrDefault(file, "")
                        .lines()
                        .findFirst()
                        .filter(password -> !password.isEmpty())
                        .orElseThrow(() -> new SecurityFileException(file, "has no password in its first line")));
    }

    @Override
    public Credentials get() {
        return file.map(Reloaded::get)
                .or(() -> given.map(Credentials::password))
                .or(() -> authorizer.plainPassword(name))
                .map(password -> new Credentials(name, password))
                .orElse(Credentials.ANONYMOUS);
    }
}
