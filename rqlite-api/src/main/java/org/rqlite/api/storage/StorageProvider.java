// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api.storage;

import java.util.Map;
import java.util.Optional;

/// A kind of storage for backups, found by [java.util.ServiceLoader]. Making one does no work.
public interface StorageProvider {
    /// What `type` says in the files of `-auto-backup` and `-auto-restore`.
    ///
    /// @return in lower case, such as `s3`
    String type();

    /// Reads the settings. Writes nothing and does not use the network.
    ///
    /// @param settings the object `sub`; a key that is not asked for is a fault
    /// @return closed by the caller, unused if the settings had a fault
    Storage open(StorageSettings settings);

    /// The settings that a URL stands for, as `rqlited backup verify` takes one.
    ///
    /// @param url as typed, such as `s3://bucket/db.sqlite.gz`
    /// @return texts by key, `true` for a yes; empty if the URL is not of this kind
    Optional<Map<String, String>> settingsOf(String url);
}
