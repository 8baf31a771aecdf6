// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.doctor;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.rqlite.backup.BackupException;
import org.rqlite.backup.BackupSettings;

/// Whether a file of backup settings is right, and its storage answers. Only the former keeps every node from starting.
///
/// @param name what the file is for
/// @param settings reads the file; empty if there is none
record BackupCheck(String name, Supplier<Optional<BackupSettings>> settings) implements Check {
    @Override
    public List<Finding> look() {
        try {
            return settings.get().map(this::ask).stream().toList();
        } catch (BackupException e) {
            return List.of(Finding.error(name, String.valueOf(e.getMessage()), "change the file"));
        }
    }

    private Finding ask(BackupSettings read) {
        try (var catalog = read.catalog()) {
            return Finding.ok(name, catalog.summary());
        } catch (IOException e) {
            return Finding.warning(name, "cannot read " + read.catalog().location(), String.valueOf(e.getMessage()));
        }
    }
}
