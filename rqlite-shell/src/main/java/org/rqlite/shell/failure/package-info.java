// SPDX-License-Identifier: Apache-2.0
/// The ways in which a command ends early.
package org.rqlite.shell.failure;
