// SPDX-License-Identifier: Apache-2.0
import org.rqlite.api.disco.DiscoveryProvider;

/// A plugin for the node that makes the AOT cache. It is no part of the product.
module training {
    requires org.rqlite.api;

    uses DiscoveryProvider;

    provides DiscoveryProvider with
            training.Rehearsal;
}
