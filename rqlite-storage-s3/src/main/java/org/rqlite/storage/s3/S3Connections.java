// SPDX-License-Identifier: Apache-2.0
package org.rqlite.storage.s3;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.rqlite.api.net.Web;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpService;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.utils.AttributeMap;

/// Leads the SDK's requests through [Web]. The SDK makes its client of the token service by itself, and finds this
/// class as a service.
public final class S3Connections implements SdkHttpService, SdkHttpClient.Builder<S3Connections> {
    /// For the service loader.
    public S3Connections() {}

    @Override
    public S3Connections createHttpClientBuilder() {
        return this;
    }

    @Override
    public SdkHttpClient buildWithDefaults(AttributeMap defaults) {
        var web = new Web(System.getenv(), "AWS_CA_BUNDLE");
        return UrlConnectionHttpClient.create(url -> {
            try {
                return web.open(url);
            } catch (IOException e) {
                throw new UncheckedIOException(e.getMessage(), e);
            }
        });
    }
}
