// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api.metrics;

import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.rqlite.api.disco.HostPort;

/// A protocol by which a node pushes its metrics to a collector. It is found as a service.
public interface ExporterProvider {
    /// The name of the protocol. The `-otlp-…` flags use the provider of `otlp`.
    ///
    /// @return in lower case
    String protocol();

    /// Makes an exporter, without using the network.
    ///
    /// @param collector where the metrics go
    /// @param tls asked for each connection, because certificates are renewed; empty for plain text
    /// @param environment the variables of the process
    /// @return an exporter that the caller closes
    /// @throws IllegalArgumentException if a variable is wrong; the message is for the operator
    Exporter open(HostPort collector, Supplier<Optional<SSLContext>> tls, Map<String, String> environment);
}
