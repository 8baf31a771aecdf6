// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.node;

import org.rqlite.store.StoreConfig;

/// How the program that runs a node wants it run.
///
/// @param host the node's share of the process
/// @param servesHttp whether the node has an HTTP API
public record Hosting(StoreConfig.Host host, boolean servesHttp) {
    /// The hosting of `rqlited`.
    public static Hosting ownProcess() {
        return new Hosting(StoreConfig.Host.ownProcess(), true);
    }
}
