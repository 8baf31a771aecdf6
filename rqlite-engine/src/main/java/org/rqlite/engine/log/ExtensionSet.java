// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.log;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.rqlite.api.Bytes;

/// SQLite extensions as the replicated record and the wishes of a node name them (E1).
///
/// @param extensions each as `name@hash`, where the hash is of what it defines, since files differ by platform
/// @param allowed functions and modules that writes may use although they are not known to be deterministic
/// @param retired extensions that are not in force, but that a replay of the log needs
/// @param retiredAt the index of the last entry that may need those
public record ExtensionSet(List<String> extensions, List<String> allowed, List<String> retired, long retiredAt) {
    /// The name of the section.
    public static final String SECTION = "extensions";

    /// No extension.
    public static final ExtensionSet NONE = new ExtensionSet(List.of(), List.of());

    /// Sorts the lists.
    public ExtensionSet {
        extensions = List.copyOf(new TreeSet<>(extensions));
        allowed = List.copyOf(new TreeSet<>(allowed));
        retired = List.copyOf(new TreeSet<>(retired));
    }

    /// A set without a past.
    public ExtensionSet(List<String> extensions, List<String> allowed) {
        this(extensions, allowed, List.of(), 0);
    }

    /// The set that is in force; none before the founding.
    public static ExtensionSet of(Optional<ReplicatedRecord> record) {
        return record.map(known -> decode(known.sections().get(SECTION))).orElse(NONE);
    }

    /// Reads what [#encode] has written.
    public static ExtensionSet decode(Bytes bytes) {
        if (bytes.size() == 0) return NONE;
        var in = new ByteReader(ByteBuffer.wrap(bytes.toArray()));
        return new ExtensionSet(texts(in), texts(in), texts(in), in.getLong());
    }

    private static List<String> texts(ByteReader in) {
        var texts = new ArrayList<String>();
        for (var left = in.getCount(1); left > 0; left--) texts.add(in.getText());
        return texts;
    }

    /// The content of the section.
    public Bytes encode() {
        if (equals(NONE)) return Bytes.EMPTY;
        var out = new ByteWriter(128);
        for (var texts : List.of(extensions, allowed, retired)) {
            out.putVar(texts.size());
            texts.forEach(out::putText);
        }
        out.putLong(retiredAt);
        return Bytes.copyOf(out.toArray());
    }

    /// The same set without its past.
    public ExtensionSet present() {
        return new ExtensionSet(extensions, allowed);
    }

    /// This set after an entry has left it in force in the place of another, or in spite of another.
    ///
    /// @param index of that entry
    public ExtensionSet prevailing(ExtensionSet other, long index) {
        var gone = new ArrayList<>(retired);
        gone.addAll(other.extensions);
        gone.removeAll(extensions);
        return new ExtensionSet(extensions, allowed, gone, index);
    }

    /// The set that follows from the wishes of the members: what all want comes, and what none wants goes.
    public ExtensionSet agreed(List<ExtensionSet> wishes) {
        return new ExtensionSet(agreed(wishes, ExtensionSet::extensions), agreed(wishes, ExtensionSet::allowed));
    }

    private List<String> agreed(
            List<ExtensionSet> wishes, java.util.function.Function<ExtensionSet, List<String>> part) {
        var wanted = wishes.stream().map(part).toList();
        return wanted.stream()
                .flatMap(List::stream)
                .filter(item ->
                        part.apply(this).contains(item) || wanted.stream().allMatch(one -> one.contains(item)))
                .toList();
    }

    /// Says what a node lacks, and the cure, to follow the name of that node.
    ///
    /// @return empty if it has all that is needed
    public static Optional<String> lack(List<String> needed, List<String> installed) {
        var missing = needed.stream().filter(id -> !installed.contains(id)).toList();
        if (missing.isEmpty()) return Optional.empty();
        return Optional.of(
                ("lacks the SQLite extension %s, which the cluster uses or has used (it has %s): start it with"
                                + " -extensions-path and a file of that name, in the version that the cluster has")
                        .formatted(
                                String.join(", ", missing),
                                installed.isEmpty() ? "none" : String.join(", ", installed)));
    }
}
