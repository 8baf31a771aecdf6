// SPDX-License-Identifier: Apache-2.0
/// The wiring of a node. It leaves the process alone, so a program can start one without `Main`.
package org.rqlite.server.node;
