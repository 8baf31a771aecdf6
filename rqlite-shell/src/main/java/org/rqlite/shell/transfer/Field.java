// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.transfer;

import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.rqlite.shell.failure.ShellException;
import org.rqlite.shell.value.Value;

/// One position in the rows of a file: what all its values are, and how each is then sent.
final class Field {
    private static final Pattern HEX = Pattern.compile("[xX]'\\p{XDigit}*'");

    private final String name;
    private final Type declared;
    private final Reading point = new Reading(Notation.POINT);
    private final Reading comma = new Reading(Notation.COMMA);
    private Reading chosen = point;
    private String last = "";
    private @Nullable Line ambiguous; // the first value that the notations read differently

    /// The values under the assumption of one notation.
    private final class Reading {
        private final Notation notation;
        private Type type = Type.EMPTY;
        private boolean hasLongInteger;
        private @Nullable Line misfit; // the first value that is text, or of another type than those before it

        Reading(Notation notation) {
            this.notation = notation;
        }

        String see(long line, String text) {
            if (misfit != null) return "";
            var plain = notation.plain(text);
            var own = isHex(text) ? Type.BLOB : Notation.type(plain);
            if (declared.isNumber() && own == Type.TEXT && !plain.isEmpty()) own = Type.INTEGER;
            add(own, plain);
            if (type == Type.ANY || type == Type.TEXT) misfit = new Line(line, List.of(new Value.Text(text)));
            return plain;
        }

        void add(Type own, String plain) {
            hasLongInteger |= own == Type.INTEGER && Notation.isLong(plain) && !declared.isNumber();
            type = type.with(own);
            if (type == Type.REAL && hasLongInteger) type = Type.ANY;
        }

        long fitsUntil() {
            return misfit == null ? Long.MAX_VALUE : misfit.number();
        }
    }

    /// @param declared what its column stores; [Type#ANY] if the values decide
    Field(String name, Type declared) {
        this.name = name;
        this.declared = declared;
    }

    private static boolean isHex(String text) {
        return text.endsWith("'") && text.length() % 2 == 1 && HEX.matcher(text).matches();
    }

    /// Takes a value of CSV.
    void seeText(long line, String field) {
        var text = field.strip();
        if (text.isEmpty()) return;
        last = text;
        if (declared == Type.TEXT) point.type = Type.TEXT;
        else if (!point.see(line, text).equals(comma.see(line, text)) && ambiguous == null)
            ambiguous = new Line(line, List.of(new Value.Text(text)));
    }

    /// Takes a value of JSON, which has its type.
    void seeTyped(Value value) {
        if (value instanceof Value.Literal(var text))
            point.add(Notation.type(text) == Type.INTEGER ? Type.INTEGER : Type.REAL, text);
        else if (!value.isNull()) point.add(value instanceof Value.Blob ? Type.BLOB : Type.TEXT, "");
    }

    /// The notation that its fractions prove.
    Optional<Notation> evidence() {
        if (point.type == Type.REAL && !comma.type.isNumber()) return Optional.of(Notation.POINT);
        return comma.type == Type.REAL && !point.type.isNumber() ? Optional.of(Notation.COMMA) : Optional.empty();
    }

    /// Decides on a notation after all values of CSV were seen.
    ///
    /// @param others the notations that the fields of the file prove
    void decide(Set<Notation> others, char delimiter) {
        if (point.fitsUntil() != comma.fitsUntil()) {
            var better = point.fitsUntil() > comma.fitsUntil() ? point : comma;
            // groups alone, as in 192.168.100.200, make no number
            var onlyDots = better.equals(comma)
                    && comma.type == Type.INTEGER
                    && !declared.isNumber()
                    && !others.contains(Notation.COMMA);
            use(onlyDots ? Notation.POINT : better.notation);
        } else if (ambiguous == null || !point.type.isNumber()) use(Notation.POINT);
        else if (others.size() == 1) use(others.iterator().next());
        else if (delimiter != ';' && comma.type == Type.INTEGER) use(Notation.POINT);
        else
            throw ambiguous.fault(
                    told(ambiguous)
                            + ", where the mark may set off decimals or thousands: add --decimal . or --decimal , or keep the values with --text");
    }

    void use(Notation notation) {
        chosen = notation == Notation.POINT || declared == Type.TEXT ? point : comma;
        if (declared.isNumber() && chosen.misfit != null) {
            throw chosen.misfit.fault(
                    told(chosen.misfit) + ", which is not a number like those of the column: correct it,"
                            + " name it with --null if it stands for NULL, or add --text to leave all values to SQLite");
        }
    }

    private String told(Line line) {
        return "has " + Line.quoted(line.value(0).text()) + " for " + name;
    }

    Type type() {
        return chosen.misfit == null ? chosen.type : Type.TEXT;
    }

    /// What the user may not expect.
    Optional<String> remark() {
        var hasNumbers = chosen.type == Type.ANY
                || Notation.type(chosen.notation.plain(last)).isNumber();
        if (hasNumbers && declared != Type.BLOB && chosen.misfit != null)
            return Optional.of("The values of " + name + " are text, because line " + chosen.misfit.number() + " has "
                    + Line.quoted(chosen.misfit.value(0).text()) + ".");
        if (ambiguous == null || !type().isNumber()) return Optional.empty();
        var text = ambiguous.value(0).text();
        var plain = chosen.notation.plain(text);
        return plain.equals(text)
                ? Optional.empty()
                : Optional.of("In " + name + ", " + Line.quoted(text) + " is read as " + plain + ".");
    }

    /// A value of CSV as it is sent.
    Value convert(Value value) {
        var type = type();
        var text = value.text().strip();
        if ((type == Type.BLOB || declared == Type.BLOB) && isHex(text))
            return Value.Blob.of(HexFormat.of().parseHex(text, 2, text.length() - 1));
        if (type == Type.TEXT || (type == Type.EMPTY && !declared.isNumber())) return value;
        if (text.isEmpty()) return Value.NULL;
        var plain = chosen.notation.plain(text);
        if (plain.isEmpty()) throw new ShellException("the file has changed since it was checked");
        return Notation.value(plain);
    }
}
