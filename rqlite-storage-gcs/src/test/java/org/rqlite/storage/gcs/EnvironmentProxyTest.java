// SPDX-License-Identifier: Apache-2.0
package org.rqlite.storage.gcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EnvironmentProxyTest {
    private static final URI TARGET = URI.create("https://storage.example.com/b");

    @ParameterizedTest
    @CsvSource({"HTTPS_PROXY, http://proxy:3128/", "https_proxy, proxy:3128"})
    void theVariableOfTheSchemeNamesTheProxy(String variable, String value) {
        assertThat(new EnvironmentProxy(Map.of(variable, value, "HTTP_PROXY", "other:1", "NO_PROXY", "ample.com"))
                        .select(TARGET))
                .containsExactly(new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved("proxy", 3128)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"*", "a, .example.com", "*.example.com", "storage.example.com"})
    void exemptHostsAreReachedDirectly(String exempt) {
        assertThat(new EnvironmentProxy(Map.of("HTTPS_PROXY", "proxy:3128", "no_proxy", exempt)).select(TARGET))
                .containsExactly(Proxy.NO_PROXY);
    }
}
