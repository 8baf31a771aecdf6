// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api;

/// Who sent a request. It is shown to operators and decides nothing.
///
/// @param user the name under which the client authenticated; empty if it gave none
/// @param client the client's network address; empty for the node's own requests
public record Origin(String user, String client) {
    /// The origin of a request that the node itself makes, or whose sender is not known.
    public static final Origin UNKNOWN = new Origin("", "");
}
