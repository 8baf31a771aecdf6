// SPDX-License-Identifier: Apache-2.0
/// What `/status`, `/metrics` and `/debug/vars` show of the build, the process and the machine.
package org.rqlite.server.status;
