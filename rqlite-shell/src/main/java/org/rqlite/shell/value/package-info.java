// SPDX-License-Identifier: Apache-2.0
/// Values and rows, as nodes send them and files hold them.
package org.rqlite.shell.value;
