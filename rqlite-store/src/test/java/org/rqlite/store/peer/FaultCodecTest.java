// SPDX-License-Identifier: Apache-2.0
package org.rqlite.store.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.rqlite.api.CommitUnknownException;
import org.rqlite.api.DatabaseException;
import org.rqlite.api.ErrorCode;
import org.rqlite.api.OverloadedException;
import org.rqlite.api.RefusedException;
import org.rqlite.api.RequestTooLargeException;
import org.rqlite.api.TransactionFailedException;
import org.rqlite.engine.log.ByteReader;
import org.rqlite.engine.log.ByteWriter;
import org.rqlite.engine.sqlite.Cancellation;

class FaultCodecTest {
    static List<DatabaseException> misleading() {
        return List.of(
                new TransactionFailedException(ErrorCode.LOST, 0, "conflict: x"),
                new TransactionFailedException(ErrorCode.CANCELLED, 9, "lost: x"),
                new TransactionFailedException(ErrorCode.FAILED, 787, "stopped: x"),
                new OverloadedException("busy: x"),
                new OverloadedException(ErrorCode.THROTTLED, "x"),
                new RefusedException(ErrorCode.UNAUTHORIZED, "x"),
                new RequestTooLargeException(ErrorCode.STOPPED, "x"),
                new CommitUnknownException(ErrorCode.CARRIED_OUT, "x"));
    }

    @ParameterizedTest
    @MethodSource("misleading")
    void aCodeArrivesWhateverTheMessageSays(DatabaseException fault) {
        assertSame(FaultCodec.get(new ByteReader(ByteBuffer.wrap(bytes(fault)))), fault);
    }

    static List<DatabaseException> worded() {
        return List.of(
                TransactionFailedException.conflict(1),
                TransactionFailedException.lost("x"),
                new TransactionFailedException(ErrorCode.FAILED, 787, "FOREIGN KEY constraint failed"),
                new TransactionFailedException(ErrorCode.STOPPED, 0, Cancellation.CLIENT_GONE),
                OverloadedException.busy("x"),
                new OverloadedException("x"),
                RefusedException.keyReused(),
                new RefusedException(RefusedException.UNAUTHORIZED),
                CommitUnknownException.carriedOut("x"));
    }

    @ParameterizedTest
    @MethodSource("worded")
    void theKindAndTheTextAreEnoughForAnEarlierRelease(DatabaseException fault) {
        var bytes = bytes(fault);
        var earlier = new ByteReader(ByteBuffer.wrap(bytes));
        earlier.get();
        earlier.getText();

        assertSame(FaultCodec.get(new ByteReader(ByteBuffer.wrap(bytes, 0, bytes.length - earlier.left()))), fault);
    }

    @Test
    void aNodeThatStopsIsKnownByItsTagOrByTheTextOfAnEarlierRelease() {
        var tagged = new Refusal(PeerException.Kind.REFUSED, "x", true);

        assertThat(Refusal.decode(tagged.encode())).isEqualTo(tagged);
        assertThat(Refusal.decode(Refusal.because("this node is stopping").encode()))
                .isEqualTo(Refusal.STOPPING);
    }

    private static byte[] bytes(DatabaseException fault) {
        var out = new ByteWriter(64);
        FaultCodec.put(out, fault);
        return out.toArray();
    }

    private static void assertSame(DatabaseException arrived, DatabaseException sent) {
        assertThat(arrived)
                .hasSameClassAs(sent)
                .hasMessage(sent.getMessage())
                .returns(sent.code(), DatabaseException::code)
                .returns(sent.sqliteCode(), DatabaseException::sqliteCode);
    }
}
