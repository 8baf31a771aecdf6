// SPDX-License-Identifier: Apache-2.0
/// Sends captured changes to the destination of `-cdc-config`.
package org.rqlite.server.webhook;
