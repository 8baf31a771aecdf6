// SPDX-License-Identifier: Apache-2.0
/// Backups in a bucket of Google Cloud Storage, by its JSON API.
package org.rqlite.storage.gcs;
