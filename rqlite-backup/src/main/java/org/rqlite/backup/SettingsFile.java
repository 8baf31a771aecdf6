// SPDX-License-Identifier: Apache-2.0
package org.rqlite.backup;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.rqlite.api.Backup;
import org.rqlite.api.TextEncoding;
import org.rqlite.api.disco.DiscoveryConfigException;
import org.rqlite.api.storage.StorageProvider;
import org.rqlite.api.storage.StorageSettings;
import org.rqlite.api.text.Variables;
import org.rqlite.backup.BackupSettings.Fetch;
import org.rqlite.backup.BackupSettings.Uploads;
import org.rqlite.disco.config.DiscoveryConfig;

/// Reads rqlite's files of settings as strictly as those of discovery: a key that would have no effect is a fault.
final class SettingsFile {
    private static final int BYTES_MAX = 1 << 20;
    private static final int KEPT_MAX = 99_999;
    private static final Duration INTERVAL_MIN = Duration.ofMillis(1);

    private SettingsFile() {}

    /// What a file is read for, which decides on its keys.
    enum Use {
        BACKUP,
        RESTORE,
        BOTH,
        VERIFY
    }

    /// @throws BackupException names the file and all faults
    static BackupSettings read(Path file, Use use, Map<String, StorageProvider> kinds) {
        try (var in = Files.newInputStream(file)) {
            var bytes = in.readNBytes(BYTES_MAX + 1);
            if (bytes.length > BYTES_MAX)
                throw new IOException("it is longer than 1 MB: give the path of the settings file");
            var text = Variables.expand(TextEncoding.decode(bytes), Variables.ENVIRONMENT);
            return read(DiscoveryConfig.parse(text), use, kinds);
        } catch (CharacterCodingException _) {
            throw new BackupException(file + ": it is not UTF-8 or UTF-16 text");
        } catch (IOException | DiscoveryConfigException e) {
            throw new BackupException(file + ": " + StorageCall.reason(e));
        }
    }

    private static BackupSettings read(DiscoveryConfig json, Use use, Map<String, StorageProvider> kinds) {
        var _ = json.whole("version", 0, 1);
        var type = json.text("type");
        var kind = type.map(kinds::get)
                .orElseThrow(() -> new DiscoveryConfigException(
                        type.map(given -> "unsupported storage type " + given).orElse("type is missing")
                                + ": this installation has " + new TreeSet<>(kinds.keySet())
                                + ", other types need a jar in plugins/"));
        boolean stamped = json.toggle("timestamp").orElse(false);
        var uploads = use == Use.RESTORE ? Uploads.NONE : uploads(json);
        if ((use == Use.BACKUP || use == Use.BOTH) && uploads.interval().compareTo(INTERVAL_MIN) < 0) {
            json.fault("invalid interval: give a duration with its unit, such as \"5m\"");
        }
        if (!stamped && !(uploads.keep() instanceof Keep.All)) {
            json.fault("keep needs \"timestamp\": true, or each backup replaces the last");
        }
        var fetch = use == Use.BACKUP ? Fetch.DEFAULT : fetch(json);
        var storage = kind.open(new Sub(json.section("sub")));
        try {
            json.end();
        } catch (DiscoveryConfigException e) {
            storage.close();
            throw e;
        }
        return new BackupSettings(new Catalog(storage, stamped), uploads, fetch);
    }

    private static Uploads uploads(DiscoveryConfig json) {
        return new Uploads(
                json.duration("interval").orElse(Duration.ZERO),
                json.toggle("vacuum").orElse(false) ? Backup.Form.VACUUMED_FILE : Backup.Form.ROLLBACK_FILE,
                !json.toggle("no_compress").orElse(false),
                keep(json));
    }

    private static Keep keep(DiscoveryConfig json) {
        if (!json.isText("keep")) {
            var count = json.whole("keep", 1, KEPT_MAX);
            return count.isPresent() ? new Keep.Newest(count.getAsLong()) : new Keep.All();
        }
        var days = json.text("keep").orElse("");
        if (days.matches("[1-9]\\d{0,4}d")) return new Keep.Days(Long.parseLong(days.replace("d", "")));
        json.fault("keep must be a number of backups such as 24, or of days such as \"30d\"");
        return new Keep.All();
    }

    private static Fetch fetch(DiscoveryConfig json) {
        var timeout = json.duration("timeout").filter(Duration::isPositive).orElse(Fetch.DEFAULT.timeout());
        if (timeout.compareTo(INTERVAL_MIN) < 0)
            json.fault("invalid timeout: give a duration with its unit, such as \"10m\"");
        return new Fetch(timeout, json.toggle("continue_on_failure").orElse(false));
    }

    private record Sub(DiscoveryConfig json) implements StorageSettings {
        @Override
        public Optional<String> text(String key) {
            return json.text(key);
        }

        @Override
        public boolean toggle(String key) {
            return json.toggle(key).orElse(false);
        }

        @Override
        public void fault(String key, String text) {
            json.fault("sub." + key + " " + text);
        }
    }
}
