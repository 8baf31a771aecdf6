// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.status;

import java.util.List;

/// What runs.
///
/// @param version of this build
/// @param words of the command line, without secrets
public record Program(BuildVersion version, List<String> words) {
    public Program {
        words = List.copyOf(words);
    }
}
