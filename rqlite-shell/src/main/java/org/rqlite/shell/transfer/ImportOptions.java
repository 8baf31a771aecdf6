// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.transfer;

import java.util.Set;

/// What the user has said about a file. Whatever is empty or zero is detected.
///
/// @param format `csv`, `tsv` or `jsonl`
/// @param nullText the field without quotes that stands for NULL
/// @param decimal `.` or `,`
/// @param headerLine counted from 1
/// @param fromLine rows that begin before it are left out
public record ImportOptions(
        String format,
        String delimiter,
        String encoding,
        String nullText,
        String decimal,
        long headerLine,
        long fromLine,
        Set<Flag> flags) {
    public enum Flag {
        NO_HEADER,
        NO_QUOTES,
        /// Fields that a row lacks at its end are NULL.
        PAD,
        /// No field is read as a number.
        TEXT
    }

    boolean has(Flag flag) {
        return flags.contains(flag);
    }
}
