// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.peer;

import java.util.Optional;
import java.util.stream.Stream;
import org.rqlite.api.CommitUnknownException;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.ErrorCode;
import org.rqlite.api.InvalidDatabaseException;
import org.rqlite.api.LeaderNotFoundException;
import org.rqlite.api.NotLeaderException;
import org.rqlite.api.NotOpenException;
import org.rqlite.api.NotReadyException;
import org.rqlite.api.OverloadedException;
import org.rqlite.api.Peer;
import org.rqlite.api.RefusedException;
import org.rqlite.api.RequestTooLargeException;
import org.rqlite.api.StaleReadException;
import org.rqlite.api.TransactionFailedException;
import org.rqlite.engine.log.ByteReader;
import org.rqlite.engine.log.ByteWriter;
import org.rqlite.engine.log.EntryFormatException;

/// The bytes of a [DatabaseException]: whoever forwarded the request throws the same kind, code and text.
///
/// A fault is the end of its message. Its codes follow its text, where nodes below feature level 5 stop reading.
final class FaultCodec {
    private static final int NOT_LEADER = 1;
    private static final int LEADER_NOT_FOUND = 2;
    private static final int NOT_READY = 3;
    private static final int NOT_OPEN = 4;
    private static final int STALE_READ = 5;
    private static final int REFUSED = 6;
    private static final int TRANSACTION_FAILED = 7;
    private static final int OVERLOADED = 8;
    private static final int COMMIT_UNKNOWN = 9;
    private static final int REQUEST_TOO_LARGE = 10;
    private static final int INVALID_DATABASE = 11;
    private static final int KEY_EXPIRED = 12;

    private FaultCodec() {}

    static void put(ByteWriter out, DatabaseException fault) {
        switch (fault) {
            case NotLeaderException notLeader -> putNotLeader(out, notLeader);
            case LeaderNotFoundException _ -> out.put(LEADER_NOT_FOUND);
            case NotReadyException _ -> out.put(NOT_READY);
            case NotOpenException _ -> out.put(NOT_OPEN);
            case StaleReadException _ -> out.put(STALE_READ);
            case RefusedException refusal
            when refusal.expiredAt().isPresent() -> {
                out.put(KEY_EXPIRED);
                out.putVar(refusal.expiredAt().getAsLong());
            }
            case RefusedException _ -> putText(out, REFUSED, fault);
            case TransactionFailedException _ -> putText(out, TRANSACTION_FAILED, fault);
            case OverloadedException _ -> putText(out, OVERLOADED, fault);
            case CommitUnknownException _ -> putText(out, COMMIT_UNKNOWN, fault);
            case RequestTooLargeException _ -> putText(out, REQUEST_TOO_LARGE, fault);
            case InvalidDatabaseException _ -> putText(out, INVALID_DATABASE, fault);
        }
    }

    /// @throws EntryFormatException if the bytes are no fault
    static DatabaseException get(ByteReader in) {
        var kind = in.get();
        return switch (kind) {
            case NOT_LEADER -> getNotLeader(in);
            case LEADER_NOT_FOUND -> new LeaderNotFoundException();
            case NOT_READY -> new NotReadyException();
            case NOT_OPEN -> new NotOpenException();
            case STALE_READ -> new StaleReadException();
            case KEY_EXPIRED -> RefusedException.keyExpired(in.getVar());
            case REFUSED, TRANSACTION_FAILED, OVERLOADED, COMMIT_UNKNOWN, REQUEST_TOO_LARGE -> getText(in, kind);
            case INVALID_DATABASE -> new InvalidDatabaseException(in.getText());
            default -> throw new EntryFormatException("no kind of fault: " + kind);
        };
    }

    private static void putText(ByteWriter out, int kind, DatabaseException fault) {
        out.put(kind);
        out.putText(String.valueOf(fault.getMessage()));
        out.putText(fault.code().text());
        out.putVar(fault.sqliteCode());
    }

    private static DatabaseException getText(ByteReader in, int kind) {
        var message = in.getText();
        var coded = in.left() > 0;
        var code = coded ? named(in.getText()) : EarlierFaults.code(message);
        var sqliteCode = coded ? in.getSmall() : EarlierFaults.sqliteCode(message);
        try {
            return switch (kind) {
                case REFUSED -> new RefusedException(code.orElse(ErrorCode.REFUSED), message);
                case TRANSACTION_FAILED ->
                    new TransactionFailedException(code.orElse(ErrorCode.FAILED), sqliteCode, message);
                case OVERLOADED -> new OverloadedException(code.orElse(ErrorCode.UNAVAILABLE), message);
                case REQUEST_TOO_LARGE -> new RequestTooLargeException(code.orElse(ErrorCode.TOO_LARGE), message);
                default -> new CommitUnknownException(code.orElse(ErrorCode.UNKNOWN), message);
            };
        } catch (IllegalArgumentException e) {
            throw new EntryFormatException(String.valueOf(e.getMessage()));
        }
    }

    /// Empty for a code of a later release.
    private static Optional<ErrorCode> named(String text) {
        return Stream.of(ErrorCode.values())
                .filter(code -> code.text().equals(text))
                .findFirst();
    }

    private static void putNotLeader(ByteWriter out, NotLeaderException fault) {
        out.put(NOT_LEADER);
        out.putFlag(fault.leader().isPresent());
        fault.leader().ifPresent(leader -> {
            out.putText(leader.id());
            out.putText(leader.apiUrl());
            out.putText(leader.raftAddress());
            out.putFlag(leader.voter());
        });
    }

    private static NotLeaderException getNotLeader(ByteReader in) {
        if (!in.getFlag()) return new NotLeaderException();
        return new NotLeaderException(new Peer(in.getText(), in.getText(), in.getText(), in.getFlag()));
    }
}
