// SPDX-License-Identifier: Apache-2.0
/// How results and messages are shown.
package org.rqlite.shell.output;
