// SPDX-License-Identifier: Apache-2.0
package org.rqlite.security;

import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.rqlite.api.OverloadedException;

/// Says who may do what, by this node's credentials file. Any thread.
public final class Authorizer {
    private static final System.Logger LOG = System.getLogger(Authorizer.class.getName());

    private final Optional<Reloaded<Users>> file;
    private final Throttle throttle = new Throttle(System::nanoTime);
    private final HashChecks hashes = new HashChecks();
    private final Password nobodys = new Password("");

    private Authorizer(Optional<Reloaded<Users>> file) {
        this.file = file;
    }

    /// Of a node without a file: everybody may do everything.
    public static Authorizer open() {
        return new Authorizer(Optional.empty());
    }

    /// Of a node with `-auth`.
    ///
    /// @throws SecurityFileException if the file cannot be used
    public static Authorizer read(Path path) {
        return new Authorizer(Optional.of(Reloaded.read("users", List.of(path), new Reloaded.Parser<Users>() {
            @Override
            public Users parse(Map<Path, String> texts) {
                return CredentialsFile.parse(path, texts.getOrDefault(path, ""));
            }

            @Override
            public Users replace(Users old, Map<Path, String> texts) {
                var users = parse(texts);
                for (var warning : users.warnings()) {
                    if (!old.warnings().contains(warning)) LOG.log(Level.WARNING, warning);
                }
                return users;
            }
        })));
    }

    /// Whether there is a file.
    public boolean isEnabled() {
        return file.isPresent();
    }

    /// What is to be looked at for changes.
    public Optional<Reloaded<?>> file() {
        return file.map(users -> users);
    }

    /// An object that is replaced whenever the users change, so that a long request knows when to be judged again.
    public Object version() {
        return file.<Object>map(Reloaded::get).orElse(this);
    }

    /// What is probably a mistake in the file, each with its cure.
    public List<String> warnings() {
        return file.map(users -> users.get().warnings()).orElse(List.of());
    }

    /// A user's password, if the file has it plain.
    public Optional<String> plainPassword(String username) {
        return file.map(users -> users.get().named().get(username))
                .flatMap(user -> user.password().plain());
    }

    /// Judges a request. Blocks while hashes are checked.
    ///
    /// @param from the client's end of the connection
    /// @param suffices whether these permissions are enough for it
    /// @throws TooManyGuessesException if the password was not checked, because of the wrong ones before it
    /// @throws org.rqlite.api.OverloadedException if the password could not be checked now
    public boolean allows(Credentials credentials, InetSocketAddress from, Predicate<Set<Permission>> suffices) {
        if (file.isEmpty()) return true;
        var users = file.get().get();
        if (suffices.test(users.everybody())) return true;
        if (credentials.isAnonymous()) return false;
        try {
            return authenticate(users, credentials, from)
                    .map(Users.User::permissions)
                    .filter(suffices)
                    .isPresent();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new OverloadedException("interrupted while checking a password");
        }
    }

    private Optional<Users.User> authenticate(Users users, Credentials given, InetSocketAddress from)
            throws InterruptedException {
        var user = Optional.ofNullable(users.named().get(given.username()));
        var password = user.map(Users.User::password);
        var known = password.filter(own -> own.isKnown(given.password())).isPresent();
        var fingerprint = password.orElse(nobodys).fingerprint(given);
        var right = throttle.judge(new Throttle.Attempt(from, given.username(), fingerprint, known), () -> {
            var hash = password.filter(Password::isHashed).or(users::decoy);
            var own = hash.equals(password);
            // the decoy is another user's: it is not shown the password, which might be known there and take no time
            return hash.isPresent()
                    && hashes.matches(hash.get(), own ? given.password() : "", from.getAddress())
                    && own;
        });
        return right ? user : Optional.empty();
    }
}
