// SPDX-License-Identifier: Apache-2.0
/// What a running store reports: its section of `/status`, its gauges, and whether its database answers.
package org.rqlite.store.status;
