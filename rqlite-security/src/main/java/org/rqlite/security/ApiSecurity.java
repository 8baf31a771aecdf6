// SPDX-License-Identifier: Apache-2.0
package org.rqlite.security;

import java.util.Optional;

/// What guards the HTTP port.
///
/// @param authorizer judges each request
/// @param tls with it, the port speaks HTTPS alone
public record ApiSecurity(Authorizer authorizer, Optional<Tls> tls) {
    /// Neither users nor TLS.
    public static ApiSecurity none() {
        return new ApiSecurity(Authorizer.open(), Optional.empty());
    }

    /// `http` or `https`.
    public String scheme() {
        return tls.isPresent() ? "https" : "http";
    }
}
