// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.URL;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// No connection is opened here.
class ProxiesTest {
    @ParameterizedTest
    @CsvSource({
        "HTTPS_PROXY, http://proxy:3128/, proxy, 3128",
        "https_proxy, proxy:3128, proxy, 3128",
        "https_proxy, me:p@ss@my_proxy, my_proxy, 80",
        "HTTPS_PROXY, HTTP://[fd00::1]:8080, [fd00::1], 8080"
    })
    void theVariableOfTheSchemeNamesTheProxy(String variable, String value, String host, int port) throws IOException {
        assertThat(new Proxies(Map.of(variable, value, "HTTP_PROXY", "other:1")).of(url("s3.example")))
                .contains(new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(host, port)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            *                  | s3.example      | true
            a, .store.example  | s3.store.example | true
            a store.example    | S3.Store.Example. | true
            *.example          | my_s3.example   | true
            .s3.example        | s3.example      | true
            3.example          | s3.example      | false
            ,                  | s3.example      | false
            s3.example:443     | s3.example      | true
            s3.example:9000    | s3.example      | false
            192.0.2.0/25       | 192.0.2.127     | true
            192.0.2.0/25       | 192.0.2.128     | false
            192.0.2.1/33       | 192.0.2.1       | false
            0.0.0.0/0          | [fd00::1]       | false
            0.0.0.0/0          | s3.example      | false
            0.2.1              | 192.0.2.1       | false
            192.0.2.1:9000     | 192.0.2.1:9000  | true
            fd00::/8           | [fd00::1]       | true
            fd00:0::1          | [fd00::1]       | true
            [fd00::1]:443      | [fd00::1]       | true
            other              | 127.0.0.2       | true
            other              | localhost       | true
            """)
    void exemptHostsAreReachedDirectly(String exempt, String host, boolean direct) throws IOException {
        var proxy = new Proxies(Map.of("HTTPS_PROXY", "proxy:3128", "no_proxy", exempt)).of(url(host));

        assertThat(proxy.orElseThrow().type()).isEqualTo(direct ? Proxy.Type.DIRECT : Proxy.Type.HTTP);
    }

    @ParameterizedTest
    @ValueSource(strings = {"socks5://me:hunter2@proxy", "https://me:hunter2@proxy", "me:hunter2@proxy:99999", "a b"})
    void aProxyThatCannotBeUsedIsNeitherBypassedNorShown(String value) {
        assertThatThrownBy(() -> new Proxies(Map.of("https_proxy", value)).of(url("s3.example")))
                .hasMessageStartingWith("HTTPS_PROXY must be like")
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void thePasswordIsDecoded() throws IOException {
        var login = new Proxies(Map.of("HTTPS_PROXY", "http://a%5Cb:p%40+:%@proxy"))
                .login(url("s3.example"))
                .orElseThrow();

        assertThat(login.getUserName()).isEqualTo("a\\b");
        assertThat(new String(login.getPassword())).isEqualTo("p@+:%");
    }

    private static URL url(String host) throws IOException {
        return URI.create("https://" + host + "/b").toURL();
    }
}
