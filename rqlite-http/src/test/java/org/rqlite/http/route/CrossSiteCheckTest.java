// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.route;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rqlite.http.RawClient;
import org.rqlite.http.TestNode;

class CrossSiteCheckTest {
    @ParameterizedTest
    @CsvSource({
        "'', Accept: */*, 200",
        "'', Origin: http://node:4001, 200",
        "'', Origin: http://node:8080, 403",
        "'', Origin: http://other-node:4001, 403",
        "'', Origin: null, 403",
        "'', Origin: http://node:4001|Sec-Fetch-Site: same-site, 403",
        "'', Origin: https://proxy|Sec-Fetch-Site: same-origin, 200",
        "'', Origin: http://proxy|X-Requested-With: console, 200",
        "'', Origin: http://page|Content-Type: application/json, 200",
        "'', Origin: http://page|Content-Type: text/plain; a=application/json, 403",
        "http://page, Origin: http://page|Authorization: Basic YTpi, 200",
        "http://page, Origin: http://other, 403",
        "*, Origin: http://page, 200",
        "*, Origin: http://page|Authorization: Basic YTpi, 403"
    })
    void refusesWhatAFormOfAnotherSiteCouldSend(String allowed, String headers, int status) throws IOException {
        try (var node = TestNode.start(TestNode.config().withAllowOrigin(allowed))) {
            var head = "POST /db/execute HTTP/1.1|Host: node:4001|Content-Length: 5|" + headers + "||";

            var answer = RawClient.exchange(node.address(), head.replace("|", "\r\n") + "[\"x\"]");

            assertThat(answer.status()).isEqualTo(status);
            assertThat(node.requests).hasSize(status == 200 ? 1 : 0);
        }
    }
}
