// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rqlite.api.Diagnostic;
import org.rqlite.api.disco.AddressDiscovery;
import org.rqlite.api.disco.Discovery;
import org.rqlite.api.disco.DiscoveryException;
import org.rqlite.api.disco.DiscoveryProvider;
import org.rqlite.api.disco.DiscoverySettings;

class RehearsalTest {
    /// Notes what it was asked, and has no answer.
    private record Silent(String mode, List<String> asked) implements DiscoveryProvider {
        @Override
        public Discovery open(DiscoverySettings settings) {
            return new AddressDiscovery() {
                @Override
                public List<String> addresses() {
                    asked.add(mode + " " + settings.config());
                    throw new DiscoveryException("nobody answers", new IOException());
                }

                @Override
                public Diagnostic.Section state() {
                    return Diagnostic.section(new TreeMap<>());
                }

                @Override
                public void close() {
                    asked.add(mode + " closed");
                }
            };
        }
    }

    @Test
    void asksTheServiceOfEachModeAlsoAfterOneThatIsSilentA17(@TempDir Path folder) throws Exception {
        var asked = new ArrayList<String>();
        var providers = new TreeMap<String, DiscoveryProvider>();
        for (var mode : List.of("one", "two")) providers.put(mode, new Silent(mode, asked));
        var configs = Files.writeString(folder.resolve("configs"), "two={\"name\": \"x\"}\n");

        Rehearsal.begin(configs, providers).join();

        assertThat(asked).containsExactly("one ", "one closed", "two {\"name\": \"x\"}", "two closed");
    }

    @Test
    void nothingIsAskedOfItself() {
        var asked = new ArrayList<String>();

        Rehearsal.beginIfAsked(Map.of("one", new Silent("one", asked)));

        assertThat(asked).isEmpty();
    }

    @Test
    void aFileThatIsNotThereStopsTheTraining(@TempDir Path folder) {
        assertThatThrownBy(() -> Rehearsal.begin(folder.resolve("none"), Map.of()))
                .isInstanceOf(UncheckedIOException.class);
    }
}
