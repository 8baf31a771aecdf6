// SPDX-License-Identifier: Apache-2.0
package org.rqlite.disco.etcd;

import org.junit.jupiter.api.Tag;
import org.rqlite.disco.testkit.OutageContract;
import org.rqlite.disco.testkit.Subject;

@Tag("alone")
class EtcdOutageTest extends OutageContract {
    @Override
    protected Subject start() {
        return EtcdSubject.start();
    }
}
