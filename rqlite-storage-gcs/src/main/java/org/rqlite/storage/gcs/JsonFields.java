// SPDX-License-Identifier: Apache-2.0
package org.rqlite.storage.gcs;

import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.io.JsonStringEncoder;
import tools.jackson.core.json.JsonFactory;

/// The plain values of a JSON text.
///
/// @param values by JSON pointer, such as `/items/0/name`
record JsonFields(Map<String, String> values) {
    private static final int BYTES_MAX = 4 << 20; // a page of a list has 1,000 names of 1 KB at most

    /// Reads a stream, and closes it.
    static JsonFields read(InputStream in) throws IOException {
        var values = new HashMap<String, String>();
        try (in;
                var json = new JsonFactory().createParser(ObjectReadContext.empty(), in.readNBytes(BYTES_MAX))) {
            for (var token = json.nextToken(); token != null; token = json.nextToken()) {
                if (token.isScalarValue())
                    values.put(json.streamReadContext().pathAsPointer().toString(), json.getString());
            }
        } catch (JacksonException _) { // its message would quote the text, which may hold a key
            throw new IOException("what should be JSON is none");
        }
        return new JsonFields(values);
    }

    static String quoted(String text) {
        var quoted = new StringBuilder("\"");
        JsonStringEncoder.getInstance().quoteAsString(text, quoted);
        return quoted.append('"').toString();
    }

    Optional<String> find(String path) {
        return Optional.ofNullable(values.get("/" + path));
    }

    String required(String path) throws IOException {
        return find(path).orElseThrow(() -> new IOException(path + " is missing"));
    }
}
