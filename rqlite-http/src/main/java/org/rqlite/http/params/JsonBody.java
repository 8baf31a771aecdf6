// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.params;

import java.util.function.Function;
import java.util.function.LongConsumer;
import org.rqlite.api.TextEncoding;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.json.JsonFactory;

/// The tokens of a body with statements.
///
/// What the text grows to in memory is charged while it grows, so that a small body cannot fill the heap (I10).
///
/// @param bytes in UTF-8
/// @param memory told of bytes of heap as they are needed, may throw to refuse them
@SuppressWarnings("ArrayRecordComponent") // never compared
record JsonBody(byte[] bytes, JsonParser json, LongConsumer memory) {
    static final long STATEMENT_BYTES = 96; // the objects of one, besides its text
    static final long PARAMETER_BYTES = 80;

    private static final int DEPTH_MAX = 64;
    private static final int NUMBER_LENGTH_MAX = 10_000;
    private static final int NAME_LENGTH_MAX = 64 * 1024;
    private static final long CONVERSIONS =
            3; // a text in UTF-16 as a string, then in UTF-8, which may be half as long again
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .disable(TokenStreamFactory.Feature.CHARSET_DETECTION)
            .disable(TokenStreamFactory.Feature.INTERN_PROPERTY_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(DEPTH_MAX)
                    .maxNumberLength(NUMBER_LENGTH_MAX)
                    .maxNameLength(NAME_LENGTH_MAX)
                    .maxStringLength(Integer.MAX_VALUE) // the body is bounded
                    .build())
            .build();

    /// Reads a body in any [TextEncoding].
    ///
    /// @throws RequestFault if it is no JSON
    static <T> T read(byte[] body, LongConsumer memory, Function<JsonBody, T> reader) {
        if (TextEncoding.of(body) != TextEncoding.UTF_8) memory.accept(CONVERSIONS * body.length);
        var text = TextEncoding.toUtf8(body);
        try (var json = FACTORY.createParser(ObjectReadContext.empty(), text)) {
            return reader.apply(new JsonBody(text, json, memory));
        } catch (JacksonException e) {
            throw invalid(JsonFault.of(text, e));
        }
    }

    JsonToken next() {
        var token = json.nextToken();
        if (token == null) throw invalid(JsonFault.early(bytes));
        return token;
    }

    String text() {
        return WellFormed.text(json.getString());
    }

    private static RequestFault invalid(String fault) {
        return new RequestFault("invalid JSON body: " + fault);
    }
}
