// SPDX-License-Identifier: Apache-2.0
/// What a store is opened with, and why it may refuse to open. The store itself is in the package `wiring`.
package org.rqlite.store;
