// SPDX-License-Identifier: Apache-2.0
/// `.import` and `.export`: rows between tables and files of CSV, TSV or JSON Lines.
package org.rqlite.shell.transfer;
