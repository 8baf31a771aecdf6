// SPDX-License-Identifier: Apache-2.0
import org.jspecify.annotations.NullMarked;

/// The program: flags, wiring, signals. The only module that sees all the others. An embedded node is
/// assembled by it, too.
@NullMarked
@SuppressWarnings("module") // org.rqlite.embedded is built later
module org.rqlite.server {
    requires java.logging;
    requires java.management;
    // the profiles that flags ask for
    requires jdk.jfr;
    // file descriptors and processor time
    requires jdk.management;
    // signals: the JDK has no other way to end in order with code 0
    requires jdk.unsupported;
    requires org.rqlite.api;
    requires org.rqlite.backup;
    // reads JSON
    requires org.rqlite.disco.config;
    requires org.rqlite.formation;
    requires org.rqlite.http;
    requires org.rqlite.security;
    requires org.rqlite.store;
    requires org.slf4j;
    requires static org.jspecify;

    exports org.rqlite.server.flags to
            org.rqlite.embedded;
    exports org.rqlite.server.node to
            org.rqlite.embedded;
    exports org.rqlite.server.status to
            org.rqlite.embedded;

    uses org.rqlite.api.disco.DiscoveryProvider;
    uses org.rqlite.api.metrics.ExporterProvider;
    uses org.rqlite.api.storage.StorageProvider;
}
