// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.http;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// Gives a code to the errors of nodes that tell only a text: rqlite, and releases without `X-Rqlite-Error`.
final class EarlierErrors {
    // the first that is found counts
    private static final List<Map.Entry<Pattern, String>> CODES = List.of(
            code("^the write was carried out", "unknown/carried_out"),
            code("^stopped:", "stopped"),
            code("committing log|handed over|is stopping|cannot append|may have been carried out", "unknown"),
            code("^store not ", "unavailable"),
            code("disallowed|store not|nothing was|constraint|not allowed|not supported|stale read", "refused"));

    private EarlierErrors() {}

    private static Map.Entry<Pattern, String> code(String phrases, String code) {
        return Map.entry(Pattern.compile(phrases), code);
    }

    /// What the header would say; empty if nothing has failed, or the text is not known.
    static String of(Response response) {
        if (response.status() == 503 && response.message().contains("finish the upgrade"))
            return "unavailable/upgrading";
        if (response.status() != 200) return response.peek().member("code").text();
        // in rqlite's form, a request can fail as a whole with the status 200
        if (!response.message().startsWith("{\"results\":[],")
                && !response.message().startsWith("{\"error\"")) return "";
        var error = response.peek().member("error").text();
        return CODES.stream()
                .filter(known -> known.getKey().matcher(error).find())
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse("");
    }
}
