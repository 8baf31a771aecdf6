// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.log;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.rqlite.api.Bytes;

/// Named runs of bytes, each of which belongs to one feature and is read by that feature alone.
///
/// @param contents by name; none is empty
public record Sections(Map<String, Bytes> contents) {
    /// No section.
    public static final Sections NONE = new Sections(Map.of());

    private static final int SECTION_SIZE_MIN = 3;

    /// Copies `contents`.
    public Sections {
        contents = Map.copyOf(contents);
    }

    /// The content of a section; empty if there is no such section.
    public Bytes get(String name) {
        return contents.getOrDefault(name, Bytes.EMPTY);
    }

    /// A copy in which one section has other content.
    ///
    /// @param content empty to remove the section
    public Sections with(String name, Bytes content) {
        var changed = new HashMap<>(contents);
        if (content.size() == 0) changed.remove(name);
        else changed.put(name, content);
        return new Sections(changed);
    }

    /// Writes the sections in the order of their names.
    public void put(ByteWriter out) {
        out.putVar(contents.size());
        new TreeMap<>(contents).forEach((name, content) -> {
            out.putText(name);
            out.putRun(content.toArray());
        });
    }

    /// Reads what [#put] has written.
    ///
    /// @throws EntryFormatException if it is damaged
    public static Sections get(ByteReader in) {
        var contents = new HashMap<String, Bytes>();
        for (var left = in.getCount(SECTION_SIZE_MIN); left > 0; left--)
            contents.put(in.getText(), Bytes.copyOf(in.getRun()));
        return new Sections(contents);
    }
}
