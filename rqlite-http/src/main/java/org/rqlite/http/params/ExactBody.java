// SPDX-License-Identifier: Apache-2.0
package org.rqlite.http.params;

import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import org.rqlite.api.Bytes;
import org.rqlite.api.Exact;
import org.rqlite.api.Parameter;
import org.rqlite.api.Stamp;
import org.rqlite.api.Statement;
import org.rqlite.api.TransactionCall;
import org.rqlite.api.Value;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/// What a client posts to `/db/statements` or `/db/tx`. No value is taken for another kind than it is written as, and
/// no member is
/// ignored.
///
/// @param statements none of them with an empty text
/// @param exact the settings
/// @param readOnly whether a statement that writes must fail
/// @param checks one for each statement of a call of a transaction; otherwise none
public record ExactBody(List<Statement> statements, Exact exact, boolean readOnly, List<TransactionCall.Check> checks) {
    private static final String EXAMPLE = "{\"statements\":[{\"sql\":\"SELECT ?\",\"args\":[1]}]}";
    private static final String BLOB = "a blob must be written as {\"blob\":\"BASE64\"}";
    private static final Pattern DIGEST = Pattern.compile("[0-9a-f]{32}");
    private static final int SHOWN_MAX = 64;
    private static final long OF_CALL = -1; // a statement's limit of rows, until that of the call is known

    /// What a body is posted for, which decides on its members.
    public enum Use {
        /// `/db/statements`.
        ALONE(List.of("statements", "last_insert_id", "max_rows", "mode"), List.of("sql", "args")),
        /// The beginning of a transaction.
        FIRST_CALL(
                List.of("statements", "last_insert_id", "max_rows"),
                List.of("sql", "args", "rowid", "max_rows", "expect", "stamp")),
        /// A later call.
        LATER_CALL(List.of("statements", "max_rows"), List.of("sql", "args", "rowid", "max_rows", "expect", "stamp"));

        @SuppressWarnings("ImmutableEnumChecker") // made by List.of
        private final List<String> members;

        @SuppressWarnings("ImmutableEnumChecker") // likewise
        private final List<String> ofStatement;

        Use(List<String> members, List<String> ofStatement) {
            this.members = members;
            this.ofStatement = ofStatement;
        }
    }

    /// Parses a body.
    ///
    /// @param body in any [org.rqlite.api.TextEncoding]
    /// @param use of the body; a call of a transaction may be empty
    /// @param memory told of bytes of heap as they are needed, may throw to refuse them
    /// @return what it says
    /// @throws RequestFault if it is malformed
    public static ExactBody parse(byte[] body, Use use, LongConsumer memory) {
        if (body.length == 0 && use != Use.ALONE)
            return new ExactBody(List.of(), new Exact(0, 0, false), false, List.of());
        return JsonBody.read(body, memory, tokens -> read(tokens, use));
    }

    private static ExactBody read(JsonBody body, Use use) {
        if (body.next() != JsonToken.START_OBJECT)
            throw new RequestFault("the body must be an object such as " + EXAMPLE);
        var seen = new HashSet<String>();
        var statements = new ArrayList<Statement>();
        var checks = new ArrayList<TransactionCall.Check>();
        var lastInsertId = 0L;
        var rowsMax = 0L;
        var mode = "write";
        while (body.next() != JsonToken.END_OBJECT) {
            switch (name(body, seen, use.members)) {
                case "statements" -> statements(body, use, statements, checks);
                case "last_insert_id" -> lastInsertId = integer(body, Long.MIN_VALUE, Long.MAX_VALUE - 1);
                case "max_rows" -> rowsMax = integer(body, 0, Long.MAX_VALUE);
                default -> mode = string(body);
            }
        }
        if (body.json().nextToken() != null) throw new RequestFault("the body goes on after its object");
        if (!seen.contains("statements")) throw new RequestFault("\"statements\" is missing, as in " + EXAMPLE);
        if (!Set.of("write", "read", "describe").contains(mode))
            throw new RequestFault("\"mode\" must be write, read or describe");
        var exact = new Exact(lastInsertId, rowsMax, mode.equals("describe"));
        checks.replaceAll(check -> check.rowsMax() == OF_CALL
                ? new TransactionCall.Check(check.rowid(), exact.rowsMax(), check.expected(), check.stamp())
                : check);
        return new ExactBody(statements, exact, !mode.equals("write"), checks);
    }

    private static void statements(
            JsonBody body, Use use, List<Statement> statements, List<TransactionCall.Check> checks) {
        if (body.next() != JsonToken.START_ARRAY) throw new RequestFault("\"statements\" must be an array");
        for (var token = body.next(); token != JsonToken.END_ARRAY; token = body.next()) {
            if (token != JsonToken.START_OBJECT)
                throw new RequestFault("each statement must be an object, as in " + EXAMPLE);
            body.memory().accept(2 * JsonBody.STATEMENT_BYTES);
            var seen = new HashSet<String>();
            var sql = "";
            var parameters = List.<Parameter>of();
            var rowid = false;
            var rowsMax = OF_CALL;
            var expected = "";
            var stamp = Optional.<Stamp>empty();
            while (body.next() != JsonToken.END_OBJECT) {
                switch (name(body, seen, use.ofStatement)) {
                    case "sql" -> sql = string(body);
                    case "args" -> parameters = parameters(body);
                    case "rowid" -> rowid = flag(body);
                    case "max_rows" -> rowsMax = integer(body, 0, Long.MAX_VALUE);
                    case "stamp" -> stamp = Optional.of(stamp(body));
                    default -> expected = digest(body);
                }
            }
            if (!seen.contains("sql")) throw new RequestFault("a statement has no \"sql\"");
            statements.add(new Statement(sql.isEmpty() ? " " : sql, parameters)); // an empty text would have no result
            if (use != Use.ALONE) checks.add(new TransactionCall.Check(rowid, rowsMax, expected, stamp));
        }
    }

    private static List<Parameter> parameters(JsonBody body) {
        if (body.next() != JsonToken.START_ARRAY) throw new RequestFault("\"args\" must be an array");
        var parameters = new ArrayList<Parameter>();
        for (var token = body.next(); token != JsonToken.END_ARRAY; token = body.next()) {
            body.memory().accept(JsonBody.PARAMETER_BYTES);
            parameters.add(Parameter.positional(value(body, token)));
        }
        return parameters;
    }

    private static boolean flag(JsonBody body) {
        var token = body.next();
        if (!token.isBoolean()) throw new RequestFault("\"rowid\" must be true or false");
        return token == JsonToken.VALUE_TRUE;
    }

    private static Stamp stamp(JsonBody body) {
        return Stamp.parse(string(body))
                .orElseThrow(() -> new RequestFault("\"stamp\" must be the stamp of an earlier result"));
    }

    private static String digest(JsonBody body) {
        var digest = string(body);
        if (!DIGEST.matcher(digest).matches())
            throw new RequestFault("\"expect\" must be the digest of an earlier result");
        return digest;
    }

    private static Value value(JsonBody body, JsonToken token) {
        return switch (token) {
            case VALUE_NULL -> Value.NULL;
            case VALUE_NUMBER_INT -> {
                if (isTooLarge(body))
                    throw new RequestFault("an integer must fit into 64 bits: write a real with a point");
                yield new Value.Int(body.json().getLongValue());
            }
            case VALUE_NUMBER_FLOAT ->
                new Value.Real(Double.parseDouble(body.json().getString()));
            case VALUE_STRING -> new Value.Text(body.text());
            case START_OBJECT -> blob(body);
            default -> throw new RequestFault("an argument must be null, a number, a string or {\"blob\":\"BASE64\"}");
        };
    }

    private static Value blob(JsonBody body) {
        if (body.next() != JsonToken.PROPERTY_NAME || !body.json().currentName().equals("blob"))
            throw new RequestFault(BLOB);
        var text = string(body);
        if (body.next() != JsonToken.END_OBJECT) throw new RequestFault(BLOB);
        try {
            return new Value.Blob(Bytes.copyOf(Base64.getDecoder().decode(text)));
        } catch (IllegalArgumentException _) {
            throw new RequestFault(BLOB);
        }
    }

    private static String name(JsonBody body, Set<String> seen, List<String> known) {
        var name = body.json().currentName();
        if (!known.contains(name)) throw unknown(body, String.join(", ", known));
        if (!seen.add(name)) throw new RequestFault("\"" + name + "\" is given twice");
        return name;
    }

    private static String string(JsonBody body) {
        var name = body.json().currentName();
        if (body.next() != JsonToken.VALUE_STRING) throw new RequestFault("\"" + name + "\" must be a string");
        return body.text();
    }

    private static long integer(JsonBody body, long min, long max) {
        var name = body.json().currentName();
        if (body.next() == JsonToken.VALUE_NUMBER_INT && !isTooLarge(body)) {
            var value = body.json().getLongValue();
            if (min <= value && value <= max) return value;
        }
        throw new RequestFault("\"" + name + "\" must be an integer from " + min + " to " + max);
    }

    private static boolean isTooLarge(JsonBody body) {
        return body.json().getNumberType() == JsonParser.NumberType.BIG_INTEGER;
    }

    private static RequestFault unknown(JsonBody body, String known) {
        var name = body.json().currentName();
        var shown = name.substring(0, Math.min(name.length(), SHOWN_MAX)).replaceAll("[^ -~]", "?");
        return new RequestFault("unknown member \"" + shown + "\": the known ones are " + known);
    }
}
