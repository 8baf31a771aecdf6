// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api.storage;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;

/// What an operator gave to a kind of storage, environment variables put in. For one thread.
public interface StorageSettings {
    /// A text.
    ///
    /// @param key in lower case
    /// @return empty if absent or `""`
    Optional<String> text(String key);

    /// A yes or no.
    ///
    /// @param key in lower case
    /// @return false if absent
    boolean toggle(String key);

    /// Notes what can never work. All faults are told at once, and the node does not start.
    ///
    /// @param key whose value is wrong
    /// @param text goes on behind the key, names the cure, holds no secret
    void fault(String key, String text);

    /// A text without which nothing works; its absence is a fault.
    ///
    /// @param key in lower case
    /// @param meaning what is to be given, such as `the name of a bucket`
    /// @return `""` if absent
    default String required(String key, String meaning) {
        var text = text(key);
        if (text.isEmpty()) fault(key, "is missing: give " + meaning);
        return text.orElse("");
    }

    /// The address of a service; `https://` may be left out.
    ///
    /// @param key in lower case
    /// @return without a slash at its end; empty if absent or faulty. If the host name has an underscore, it is
    ///     in `getAuthority()` alone
    default Optional<URI> endpoint(String key) {
        var text = text(key).map(given -> given.contains("://") ? given : "https://" + given);
        if (text.isEmpty()) return Optional.empty();
        try {
            var url = new URI(text.get().replaceFirst("/+$", ""));
            // the JDK finds no host in a name with an underscore
            if (new URI(text.get().replace('_', 'x')).getHost() != null
                    && text.get().matches("https?://[^@?#]+")) return Optional.of(url);
        } catch (URISyntaxException _) { // its message would quote a password
        }
        fault(key, "must be like https://host:port, without user, password or query");
        return Optional.empty();
    }
}
