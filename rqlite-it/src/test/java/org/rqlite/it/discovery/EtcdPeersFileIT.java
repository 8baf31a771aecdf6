// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it.discovery;

/// With a real etcd.
class EtcdPeersFileIT extends PeersFileContract {
    @Override
    RegistryMode start() {
        return RegistryMode.etcd();
    }
}
