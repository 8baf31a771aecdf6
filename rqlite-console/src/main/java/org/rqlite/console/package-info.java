// SPDX-License-Identifier: Apache-2.0
/// The files of the web console.
package org.rqlite.console;
