// SPDX-License-Identifier: Apache-2.0
package org.rqlite.security;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// What a credentials file says.
///
/// @param everybody permissions of the user `*`
/// @param named all other users
/// @param warnings of what is probably a mistake
record Users(Set<Permission> everybody, Map<String, User> named, List<String> warnings) {
    /// @param permissions those of everybody among them
    record User(Password password, Set<Permission> permissions) {}

    /// A hash to check for a user who has none, so that the time of a refusal does not tell which users there are.
    Optional<Password> decoy() {
        return named.values().stream()
                .map(User::password)
                .filter(Password::isHashed)
                .findFirst();
    }
}
