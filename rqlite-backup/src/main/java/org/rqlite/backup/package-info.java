// SPDX-License-Identifier: Apache-2.0
/// Backups that a node makes and restores by itself, over any kind of storage.
package org.rqlite.backup;
