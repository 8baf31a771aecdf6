// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.result;

import java.util.Optional;
import org.rqlite.api.ResultSink;
import org.rqlite.api.Served;
import org.rqlite.http.json.JsonWriter;

/// Writes the answer to one request as its results come in.
public interface AnswerWriter extends ResultSink {
    /// Completes an answer that was served.
    ///
    /// @param served what the database said besides
    /// @param elapsedNanos time of the whole request
    void end(Served served, long elapsedNanos);

    /// Why the answer as a whole cannot be said in JSON.
    ///
    /// @return empty if it can
    default Optional<String> fault() {
        return Optional.empty();
    }

    /// Adds the members that tell of a request that had run before under its key.
    ///
    /// @param json within the object of an answer
    /// @param served what the database said
    static void repetition(JsonWriter json, Served served) {
        if (served.answer() == Served.Answer.FIRST) return;
        json.name("repeated");
        json.value(true);
        if (served.answer() != Served.Answer.PARTIAL) return;
        json.name("partial");
        json.value(true);
    }
}
