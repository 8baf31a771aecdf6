// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.node;

/// Something that keeps a node from starting until a person has mended it.
///
/// @param text what is wrong; lower case, no full stop
/// @param cure what to do
public record Obstacle(String text, String cure) {
    /// Both in one line.
    public String message() {
        return text + ": " + cure;
    }
}
