// SPDX-License-Identifier: Apache-2.0
/// What a kind of storage for backups implements. The node decides what is stored, when, and under which name.
package org.rqlite.api.storage;
