// SPDX-License-Identifier: Apache-2.0
/// TLS between nodes as gRPC needs it, for the calls of Ratis and ours alike.
package org.rqlite.store.tls;
