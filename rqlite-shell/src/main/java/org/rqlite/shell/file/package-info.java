// SPDX-License-Identifier: Apache-2.0
/// The user's files as bytes and as text.
package org.rqlite.shell.file;
