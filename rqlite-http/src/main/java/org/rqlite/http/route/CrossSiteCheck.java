// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.route;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import org.rqlite.http.params.RequestFault;

/// Refuses cross-site request forgery (H15).
///
/// A browser sends a page's `POST` to another origin without a preflight, and with the user's password, if a form could
/// have made it. Any other request that changes something needs a preflight, which only the allowed origin passes.
///
/// @param allowOrigin `-http-allow-origin`
record CrossSiteCheck(String allowOrigin) {
    private static final HeaderName FETCH_SITE = HeaderNames.create("Sec-Fetch-Site");
    private static final HeaderName REQUESTED_WITH = HeaderNames.create("X-Requested-With");

    /// @throws RequestFault with 403
    void check(Exchange exchange) {
        if (!exchange.isPost()) return;
        var origin = exchange.requestHeader(HeaderNames.ORIGIN);
        if (origin.isEmpty() || neededPreflight(exchange) || isOwn(origin, exchange) || isAllowed(origin, exchange))
            return;
        throw new RequestFault(403, "cross-origin request refused: name the page's origin in -http-allow-origin");
    }

    private static boolean neededPreflight(Exchange exchange) {
        return exchange.contentType().startsWith("application/json")
                || !exchange.requestHeader(REQUESTED_WITH).isEmpty();
    }

    // browsers send Sec-Fetch-Site only over HTTPS and to localhost
    private static boolean isOwn(String origin, Exchange exchange) {
        var site = exchange.requestHeader(FETCH_SITE);
        if (site.isEmpty()) return origin.endsWith("://" + exchange.requestHeader(HeaderNames.HOST));
        return site.equals("same-origin") || site.equals("none");
    }

    // as in CORS, the wildcard does not extend to a password that the browser may have added
    private boolean isAllowed(String origin, Exchange exchange) {
        return origin.equals(allowOrigin)
                || (allowOrigin.equals("*") && exchange.credentials().isAnonymous());
    }
}
