// SPDX-License-Identifier: Apache-2.0
/// The way to a cluster over its HTTP API.
package org.rqlite.jdbc.http;
