// SPDX-License-Identifier: Apache-2.0
package org.rqlite.disco.consul;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.rqlite.disco.testkit.LeaseContract;
import org.rqlite.disco.testkit.OutageContract;
import org.rqlite.disco.testkit.RealServers.Kind;
import org.rqlite.disco.testkit.RegistryContract;
import org.rqlite.disco.testkit.Subject;

/// The same as with a process, with Consul in a container; the leases beside the others.
@Tag("full")
class ConsulContainerTest {
    @Nested
    class Keys extends RegistryContract {
        @Override
        protected Subject start() {
            return ConsulSubject.start(Kind.CONTAINER);
        }
    }

    @Nested
    class Leases extends LeaseContract {
        @Override
        protected Subject start() {
            return ConsulSubject.start(Kind.CONTAINER);
        }
    }

    @Nested
    class Outages extends OutageContract {
        @Override
        protected Subject start() {
            return ConsulSubject.start(Kind.CONTAINER);
        }
    }
}
