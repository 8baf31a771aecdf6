// SPDX-License-Identifier: Apache-2.0
import org.jspecify.annotations.NullMarked;

/// Users, permissions and TLS, for both ports of a node. Opens no port, and knows neither HTTP's routes nor Raft.
@NullMarked
module org.rqlite.security {
    // the common name of a certificate
    requires java.naming;
    requires transitive org.rqlite.api;
    requires org.rqlite.thirdparty.bcrypt;
    requires tools.jackson.core;
    requires static org.jspecify;

    exports org.rqlite.security;
}
