// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.webhook;

/// The value of `-cdc-config`, or a file behind it, cannot be used.
public final class WebhookConfigException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    WebhookConfigException(String message) {
        super(message);
    }
}
