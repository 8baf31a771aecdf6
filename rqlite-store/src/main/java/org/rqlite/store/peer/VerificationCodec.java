// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.peer;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.rqlite.api.Bytes;
import org.rqlite.api.Verification.Difference;
import org.rqlite.api.Verification.Report;
import org.rqlite.api.Verification.State;
import org.rqlite.engine.log.ByteReader;
import org.rqlite.engine.log.ByteWriter;
import org.rqlite.engine.log.EntryCodec;
import org.rqlite.engine.log.EntryFormatException;
import org.rqlite.engine.sqlite.ContentPiece;

/// The bytes of what nodes tell each other when they compare their databases.
final class VerificationCodec {
    private static final List<State> STATES = List.of(State.values());
    private static final int PART_SIZE_MIN = 6;
    private static final int DIFFERENCE_SIZE_MIN = 4;

    private VerificationCodec() {}

    static void put(ByteWriter out, ContentPiece piece) {
        out.putVar(piece.parts().size());
        for (var part : piece.parts()) {
            out.putText(part.table());
            out.putText(part.after());
            out.putText(part.last());
            out.putVar(part.rows());
            out.putVar(part.bytes());
            out.putRun(part.hash().toArray());
        }
        out.putFlag(piece.next().isPresent());
        piece.next().ifPresent(next -> EntryCodec.put(out, next));
    }

    static ContentPiece getPiece(ByteReader in) {
        var count = in.getCount(PART_SIZE_MIN);
        var parts = new ArrayList<ContentPiece.Part>(count);
        for (var i = 0; i < count; i++) {
            parts.add(new ContentPiece.Part(
                    in.getText(), in.getText(), in.getText(), in.getVar(), in.getVar(), Bytes.copyOf(in.getRun())));
        }
        return new ContentPiece(parts, in.getFlag() ? Optional.of(EntryCodec.getPosition(in)) : Optional.empty());
    }

    static void put(ByteWriter out, Report report) {
        out.put(STATES.indexOf(report.state()));
        out.putSigned(report.began().toEpochMilli());
        out.putSigned(report.took().toMillis());
        out.putVar(report.rows());
        out.putVar(report.bytes());
        putTexts(out, report.silent());
        out.putVar(report.differences().size());
        for (var one : report.differences()) {
            out.putText(one.table());
            out.putText(one.after());
            out.putText(one.last());
            putTexts(out, one.nodes());
        }
        if (!report.damaged().isEmpty()) putTexts(out, report.damaged()); // from feature level 4; ends the message
    }

    static Report getReport(ByteReader in) {
        var state = in.get();
        if (state >= STATES.size()) throw new EntryFormatException("no state of a comparison: " + state);
        var began = Instant.ofEpochMilli(in.getSigned());
        var took = Duration.ofMillis(in.getSigned());
        var rows = in.getVar();
        var bytes = in.getVar();
        var silent = getTexts(in);
        var count = in.getCount(DIFFERENCE_SIZE_MIN);
        var differences = new ArrayList<Difference>(count);
        for (var i = 0; i < count; i++) {
            differences.add(new Difference(in.getText(), in.getText(), in.getText(), getTexts(in)));
        }
        return new Report(
                STATES.get(state),
                began,
                took,
                rows,
                bytes,
                silent,
                differences,
                in.left() > 0 ? getTexts(in) : List.of());
    }

    private static void putTexts(ByteWriter out, List<String> texts) {
        out.putVar(texts.size());
        texts.forEach(out::putText);
    }

    private static List<String> getTexts(ByteReader in) {
        var count = in.getCount(1);
        var texts = new ArrayList<String>(count);
        for (var i = 0; i < count; i++) texts.add(in.getText());
        return texts;
    }
}
