// SPDX-License-Identifier: Apache-2.0
/// What the user can enter, and how each line is carried out.
package org.rqlite.shell.command;
