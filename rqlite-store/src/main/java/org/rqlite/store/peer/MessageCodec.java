// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.peer;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.rqlite.api.Bytes;
import org.rqlite.engine.log.ByteReader;
import org.rqlite.engine.log.ByteWriter;
import org.rqlite.engine.log.EntryFormatException;
import org.rqlite.engine.log.RecordCodec;
import org.rqlite.engine.log.ReplicatedRecord.Member;
import org.rqlite.engine.log.Sections;
import org.rqlite.store.LogEnd;

/// The bytes of questions and answers: one byte with the kind, then what the kind says. Which version they are of
/// the [Greeting] before them tells.
///
/// Decoding takes memory in proportion to the bytes given, and throws [EntryFormatException] alone (I10).
final class MessageCodec {
    private static final int ANNOUNCEMENT_SIZE_MIN = 36;

    // questions
    private static final int META = 1;
    private static final int JOIN = 2;
    private static final int NOTIFY = 3;
    private static final int HELLO = 4;
    private static final int TERM = 5;
    private static final int READ_INDEX = 6;
    private static final int FOUND = 7;
    private static final int REMOVE = 8;
    private static final int STEP_DOWN = 9;
    private static final int CONSENT = 10;
    private static final int ROOM = 11;
    private static final int VERIFY = 12;
    private static final int PIECE = 13;
    private static final int DIFFERS = 14;
    private static final int RUNNING = 15;
    private static final int CANCEL = 16;
    private static final int ENDED = 17;
    private static final int LAST_RESULT = 18;
    private static final int LOG = 19;
    private static final int CANCEL_OWN = 20;
    private static final int WISHES = 21;
    private static final int CHANGES = 22;
    private static final int UPTIME = 23;

    // answers
    private static final int META_IS = 1;
    private static final int DONE = 2;
    private static final int NOT_LEADER = 3;
    private static final int REFUSED = 4;
    private static final int KNOWN = 5;
    private static final int TERM_IS = 6;
    private static final int READ_INDEX_IS = 7;
    private static final int FOUNDING = 8;
    private static final int ROOM_IS = 9;
    private static final int PIECE_IS = 10;
    private static final int VERIFIED = 11;
    private static final int RUNNING_ARE = 12;
    private static final int CANCELLED = 13;
    private static final int LOG_IS = 14;
    private static final int WISHES_ARE = 15;
    private static final int CHANGES_ARE = 16;
    private static final int UPTIME_IS = 17;

    private MessageCodec() {}

    static byte[] encode(Question question) {
        return switch (question) {
            case Question.Meta _ -> message(META, _ -> {});
            case Question.Join(var voter) -> message(JOIN, out -> out.putFlag(voter));
            case Question.Notify _ -> message(NOTIFY, _ -> {});
            case Question.Hello(var known) -> message(HELLO, out -> putAnnouncements(out, known));
            case Question.Term(var cluster) -> message(TERM, out -> out.putUuid(cluster));
            case Question.ReadIndex(var cluster) -> message(READ_INDEX, out -> out.putUuid(cluster));
            case Question.Log _ -> message(LOG, _ -> {});
            case Question.Uptime _ -> message(UPTIME, _ -> {});
            case Question.Wishes _ -> message(WISHES, _ -> {});
            case Question.Changes(var after, var offset) ->
                message(CHANGES, out -> {
                    out.putSigned(after);
                    out.putSigned(offset);
                });
            case Question.Room _ -> message(ROOM, _ -> {});
            case Question.Verify(var anew) -> message(VERIFY, out -> out.putFlag(anew));
            case Question.Piece(var index) -> message(PIECE, out -> out.putSigned(index));
            case Question.Differs(var index, var right, var source) ->
                message(DIFFERS, out -> {
                    out.putSigned(index);
                    out.putRun(right.toArray());
                    out.putText(source);
                });
            case Question.Ended(var report) -> message(ENDED, out -> VerificationCodec.put(out, report));
            case Question.LastResult _ -> message(LAST_RESULT, _ -> {});
            case Question.Running _ -> message(RUNNING, _ -> {});
            case Question.CancelOwn(var key) -> message(CANCEL_OWN, out -> ForwardCodec.put(out, key));
            case Question.Cancel(var id) -> message(CANCEL, out -> out.putText(id));
            case Question.Found(var step) -> message(FOUND, out -> FoundingCodec.put(out, step));
            case Question.Remove(var nodeId) -> message(REMOVE, out -> out.putText(nodeId));
            case Question.StepDown(var successor) ->
                message(STEP_DOWN, out -> {
                    out.putFlag(successor.isPresent());
                    successor.ifPresent(out::putText);
                });
            case Question.Consent(var attempt, var sought) ->
                message(CONSENT, out -> {
                    out.putSigned(attempt);
                    out.putFlag(sought);
                });
        };
    }

    static Question question(byte[] bytes) {
        var in = new ByteReader(ByteBuffer.wrap(bytes));
        var kind = in.get();
        var question = switch (kind) {
            case META -> new Question.Meta();
            case JOIN -> new Question.Join(in.getFlag());
            case NOTIFY -> new Question.Notify();
            case HELLO -> new Question.Hello(getAnnouncements(in));
            case TERM -> new Question.Term(in.getUuid());
            case READ_INDEX -> new Question.ReadIndex(in.getUuid());
            case FOUND -> new Question.Found(FoundingCodec.get(in));
            case REMOVE -> new Question.Remove(in.getText());
            case STEP_DOWN -> new Question.StepDown(in.getFlag() ? Optional.of(in.getText()) : Optional.empty());
            case CONSENT -> new Question.Consent(in.getSigned(), in.getFlag());
            case ENDED -> new Question.Ended(VerificationCodec.getReport(in));
            case LAST_RESULT -> new Question.LastResult();
            case RUNNING -> new Question.Running();
            case CANCEL_OWN -> new Question.CancelOwn(ForwardCodec.getKey(in));
            case CANCEL -> new Question.Cancel(in.getText());
            case LOG -> new Question.Log();
            case UPTIME -> new Question.Uptime();
            case WISHES -> new Question.Wishes();
            case CHANGES -> new Question.Changes(in.getSigned(), in.getSigned());
            case ROOM -> new Question.Room();
            case VERIFY -> new Question.Verify(in.getFlag());
            case PIECE -> new Question.Piece(in.getSigned());
            case DIFFERS -> new Question.Differs(in.getSigned(), Bytes.copyOf(in.getRun()), in.getText());
            default -> throw new EntryFormatException("no kind of question: " + kind);
        };
        in.end();
        return question;
    }

    static byte[] encode(Answer answer) {
        return switch (answer) {
            case Answer.Meta meta -> message(META_IS, out -> putMeta(out, meta));
            case Answer.Done _ -> message(DONE, _ -> {});
            case Answer.NotLeader(var leader) -> message(NOT_LEADER, out -> putLeader(out, leader));
            case Answer.Refused(var reason) -> message(REFUSED, out -> out.putText(reason));
            case Answer.Known(var known) -> message(KNOWN, out -> putAnnouncements(out, known));
            case Answer.TermIs(var inGroup, var term) ->
                message(TERM_IS, out -> {
                    out.putFlag(inGroup);
                    out.putSigned(term);
                });
            case Answer.ReadIndexIs(var index) -> message(READ_INDEX_IS, out -> out.putSigned(index));
            case Answer.LogIs(var end, var origin, var leads) ->
                message(LOG_IS, out -> {
                    putLogEnd(out, end);
                    putLogEnd(out, origin);
                    out.putFlag(leads);
                });
            case Answer.RoomIs(var free, var reserve) ->
                message(ROOM_IS, out -> {
                    out.putSigned(free);
                    out.putSigned(reserve);
                });
            case Answer.UptimeIs uptime -> message(UPTIME_IS, out -> putUptime(out, uptime));
            case Answer.WishesAre(var wishes) -> message(WISHES_ARE, wishes::put);
            case Answer.ChangesAre changes -> message(CHANGES_ARE, out -> putChanges(out, changes));
            case Answer.PieceIs(var piece) -> message(PIECE_IS, out -> VerificationCodec.put(out, piece));
            case Answer.Verified(var report) -> message(VERIFIED, out -> VerificationCodec.put(out, report));
            case Answer.Running(var listing) -> message(RUNNING_ARE, out -> ListingCodec.put(out, listing));
            case Answer.Cancelled(var found, var forwardedTo) ->
                message(CANCELLED, out -> {
                    out.putFlag(found);
                    out.putText(forwardedTo);
                });
            case Answer.Founding(var reply) ->
                message(FOUNDING, out -> {
                    out.putFlag(reply.isPresent());
                    reply.ifPresent(step -> FoundingCodec.put(out, step));
                });
        };
    }

    static Answer answer(byte[] bytes) {
        var in = new ByteReader(ByteBuffer.wrap(bytes));
        var kind = in.get();
        var answer = switch (kind) {
            case META_IS ->
                new Answer.Meta(getLeader(in), in.getSigned(), in.getSigned(), in.getSigned(), in.getText());
            case DONE -> new Answer.Done();
            case NOT_LEADER -> new Answer.NotLeader(getLeader(in));
            case REFUSED -> new Answer.Refused(in.getText());
            case KNOWN -> new Answer.Known(getAnnouncements(in));
            case TERM_IS -> new Answer.TermIs(in.getFlag(), in.getSigned());
            case READ_INDEX_IS -> new Answer.ReadIndexIs(in.getSigned());
            case LOG_IS -> new Answer.LogIs(getLogEnd(in), getLogEnd(in), in.getFlag());
            case UPTIME_IS -> new Answer.UptimeIs(in.getSigned(), in.getSigned());
            case WISHES_ARE -> new Answer.WishesAre(Sections.get(in));
            case CHANGES_ARE ->
                new Answer.ChangesAre(in.getSigned(), in.getSigned(), in.getSigned(), Bytes.copyOf(in.getRun()));
            case ROOM_IS -> new Answer.RoomIs(in.getSigned(), in.getSigned());
            case PIECE_IS -> new Answer.PieceIs(VerificationCodec.getPiece(in));
            case VERIFIED -> new Answer.Verified(VerificationCodec.getReport(in));
            case RUNNING_ARE -> new Answer.Running(ListingCodec.get(in));
            case CANCELLED -> new Answer.Cancelled(in.getFlag(), in.getText());
            case FOUNDING ->
                new Answer.Founding(in.getFlag() ? Optional.of(FoundingCodec.getReply(in)) : Optional.empty());
            default -> throw new EntryFormatException("no kind of answer: " + kind);
        };
        in.end();
        return answer;
    }

    private static byte[] message(int kind, Consumer<ByteWriter> fields) {
        var out = new ByteWriter(64);
        out.put(kind);
        fields.accept(out);
        return out.toArray();
    }

    private static void putUptime(ByteWriter out, Answer.UptimeIs uptime) {
        out.putSigned(uptime.process());
        out.putSigned(uptime.millis());
    }

    private static void putMeta(ByteWriter out, Answer.Meta meta) {
        putLeader(out, meta.leader());
        out.putSigned(meta.commitIndex());
        out.putSigned(meta.appliedIndex());
        out.putSigned(meta.term());
        out.putText(meta.version());
    }

    private static void putChanges(ByteWriter out, Answer.ChangesAre changes) {
        out.putSigned(changes.after());
        out.putSigned(changes.through());
        out.putSigned(changes.size());
        out.putRun(changes.piece().toArray());
    }

    private static void putLeader(ByteWriter out, Optional<Member> leader) {
        out.putFlag(leader.isPresent());
        leader.ifPresent(member -> RecordCodec.putMember(out, member));
    }

    private static Optional<Member> getLeader(ByteReader in) {
        return in.getFlag() ? Optional.of(RecordCodec.getMember(in)) : Optional.empty();
    }

    private static void putLogEnd(ByteWriter out, Optional<LogEnd> end) {
        out.putFlag(end.isPresent());
        if (end.isEmpty()) return;
        out.putUuid(end.get().cluster());
        out.putSigned(end.get().term());
        out.putSigned(end.get().index());
    }

    private static Optional<LogEnd> getLogEnd(ByteReader in) {
        return in.getFlag() ? Optional.of(new LogEnd(in.getUuid(), in.getSigned(), in.getSigned())) : Optional.empty();
    }

    private static void putAnnouncements(ByteWriter out, List<Announcement> known) {
        out.putVar(known.size());
        for (var one : known) {
            out.putUuid(one.cluster());
            out.putText(one.id());
            out.putUuid(one.incarnation());
            out.putVar(one.starts());
            out.putText(one.raftAddress());
            out.putText(one.apiUrl());
        }
    }

    private static List<Announcement> getAnnouncements(ByteReader in) {
        var count = in.getCount(ANNOUNCEMENT_SIZE_MIN);
        var known = new ArrayList<Announcement>(count);
        for (var i = 0; i < count; i++) {
            known.add(new Announcement(
                    in.getUuid(), in.getText(), in.getUuid(), in.getVar(), in.getText(), in.getText()));
        }
        return known;
    }
}
