// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.transport;

/// What a node tells of a statement so that its transaction can be resumed.
///
/// @param stamp stands for the time and the chance that it has seen; empty if the cluster does not tell
/// @param digest of its result; empty unless that is complete and part of a transaction
public record Receipt(String stamp, String digest) {
    /// Of a statement that has not run.
    public static final Receipt NONE = new Receipt("", "");
}
