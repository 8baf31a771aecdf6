// SPDX-License-Identifier: Apache-2.0
/// Requests to a cluster: the choice of a node, retries, and waits that the user can end.
package org.rqlite.shell.http;
