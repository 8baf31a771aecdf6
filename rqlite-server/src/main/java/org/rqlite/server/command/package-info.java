// SPDX-License-Identifier: Apache-2.0
/// The commands of `rqlited`: from the command line to the exit code.
package org.rqlite.server.command;
