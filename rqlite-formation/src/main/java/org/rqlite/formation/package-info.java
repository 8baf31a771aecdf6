// SPDX-License-Identifier: Apache-2.0
/// The entry to automatic clustering, [org.rqlite.formation.Clustering].
package org.rqlite.formation;
