// SPDX-License-Identifier: Apache-2.0
package org.rqlite.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// No kill loop sees a missing fsync, since the page cache outlives the process; so system calls are counted (S13).
class ForcedWritesIT {
    private static final int WRITES = 100;
    // a call that has returned 0, be it in one line or in two
    private static final Pattern FORCED =
            Pattern.compile("(fdatasync|fsync)(\\(\\d+\\)| resumed>\\)) += 0$", Pattern.MULTILINE);

    @TempDir
    Path temp;

    @Test
    void forcesAtLeastOnceForEachAcknowledgedWriteOfOneClientS13() {
        Strace.require();
        try (var node = new TestNode(temp.resolve("data")).start()) {
            node.execute("CREATE TABLE t (a INTEGER)");
            var strace = Strace.attach(node.pid(), temp, "trace=fdatasync,fsync");

            for (var n = 0; n < WRITES; n++) node.execute("INSERT INTO t VALUES (" + n + ")");

            var forced = FORCED.matcher(strace.detach()).results().count();
            System.out.printf("forced writes: acknowledged=%d forced=%d%n", WRITES, forced);
            assertThat(forced).isGreaterThanOrEqualTo(WRITES);
        }
    }

    @Test
    void forcesChangeFilesBeforeASnapshotAndNotForEachWriteC3() {
        Strace.require();
        try (var node = new TestNode(temp.resolve("data"), "-changes-keep=1h", "-raft-snap-int=1h").start()) {
            node.execute("CREATE TABLE t (a INTEGER)");
            var strace = Strace.attach(node.pid(), temp, "trace=fdatasync,fsync", "decode-fds=path");
            for (var n = 0; n < WRITES; n++) node.execute("INSERT INTO t VALUES (" + n + ")");
            var snapshot = node.client().request("/snapshot").POST(HttpRequest.BodyPublishers.noBody());
            assertThat(node.client().ask(snapshot.build()).orElseThrow().statusCode())
                    .isEqualTo(200);

            var calls = strace.detach();
            assertThat(calls).contains("/db.sqlite>");
            assertThat(calls.substring(0, calls.indexOf("/db.sqlite>"))).containsOnlyOnce("/changes/");
        }
    }
}
