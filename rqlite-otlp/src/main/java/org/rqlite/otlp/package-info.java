// SPDX-License-Identifier: Apache-2.0
/// The export of metrics by OTLP.
package org.rqlite.otlp;
