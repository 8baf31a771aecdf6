// SPDX-License-Identifier: Apache-2.0
/// What a node keeps for its web console.
package org.rqlite.http.console;
