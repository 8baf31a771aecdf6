// SPDX-License-Identifier: Apache-2.0
package org.rqlite.disco.consul;

import org.junit.jupiter.api.Tag;
import org.rqlite.disco.testkit.LeaseContract;
import org.rqlite.disco.testkit.Subject;

@Tag("full")
class ConsulLeaseTest extends LeaseContract {
    @Override
    protected Subject start() {
        return ConsulSubject.start();
    }
}
