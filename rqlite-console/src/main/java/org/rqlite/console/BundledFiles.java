// SPDX-License-Identifier: Apache-2.0
package org.rqlite.console;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.regex.Pattern;
import org.rqlite.api.ConsoleFiles;

/// Reads the console from the resources of this module.
public final class BundledFiles implements ConsoleFiles {
    // a directory has no dot in its name, so no name leads out of the root
    private static final Pattern NAME = Pattern.compile("([a-z]+/){0,2}[A-Za-z-]+(\\.[a-z]+){1,3}");

    @Override
    public Optional<byte[]> read(String name) {
        if (!NAME.matcher(name).matches()) return Optional.empty();
        try (var in = BundledFiles.class.getResourceAsStream("/rqlite-console/" + name)) {
            return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the console's file " + name, e);
        }
    }
}
