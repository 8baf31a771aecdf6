// SPDX-License-Identifier: Apache-2.0
/// Backups in a directory.
package org.rqlite.storage.file;
