// SPDX-License-Identifier: Apache-2.0
/// Backups in a bucket of Amazon's storage service, or of one that speaks its protocol.
package org.rqlite.storage.s3;
