// SPDX-License-Identifier: Apache-2.0
package org.rqlite.server.doctor;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.rqlite.disco.config.JsonDocument;

/// Findings as people and as programs read them.
public final class FindingText {
    private FindingText() {}

    /// A line a finding.
    ///
    /// @param findings in order
    /// @return ends with a line feed
    public static String lines(List<Finding> findings) {
        var text = new StringBuilder();
        for (var finding : findings) {
            text.append("%-8s %s: %s".formatted(word(finding), finding.check(), finding.text()));
            if (!finding.cure().isEmpty()) text.append("; cure: ").append(finding.cure());
            text.append('\n');
        }
        return text.toString();
    }

    /// An array of objects with `check`, `severity`, `text` and `cure`.
    ///
    /// @param findings in order
    /// @return ends with a line feed
    public static String json(List<Finding> findings) {
        return findings.stream().map(FindingText::json).collect(Collectors.joining(",", "[", "]\n"));
    }

    private static String json(Finding finding) {
        var members = new LinkedHashMap<String, String>();
        members.put("check", finding.check());
        members.put("severity", word(finding).toLowerCase(Locale.ROOT));
        members.put("text", finding.text());
        members.put("cure", finding.cure());
        return JsonDocument.object(members);
    }

    private static String word(Finding finding) {
        return finding.severity() == Severity.OK ? "ok" : finding.severity().name();
    }
}
