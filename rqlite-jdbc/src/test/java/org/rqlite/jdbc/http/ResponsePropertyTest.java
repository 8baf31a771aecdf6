// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Timeout;
import org.rqlite.testkit.Seeds;

class ResponsePropertyTest {
    private static final String BODY = """
            {"results":[{"columns":[{"name":"a","type":"INT","table":"t"},{"name":"b"}],"rows":[[1,"x"],[1.0,{"blob":"/wA="}]],\
            "rows_affected":2,"rowid":7},{"error":"no","sqlite_code":1}],"new":[{}],"index":8,"leader":"http://b:1"}""";

    @Seeds(200)
    void readsABodyInAnyFraming(RandomGenerator random) throws IOException {
        var response = response(framed(random), random);

        assertThat(response.readAllBytes()).asString().isEqualTo(BODY);
        assertThat(response.version()).isEqualTo("v1");
        assertThat(response.leavesConnectionReady()).isTrue();
    }

    @Seeds(200)
    void anAnswerThatIsCutOffIsNeverTakenForWhole(RandomGenerator random) throws IOException {
        var whole = framed(random);
        var cut = Arrays.copyOf(whole, random.nextInt(whole.length));

        assertThat(rows(whole, random)).isEqualTo(2);
        assertThatThrownBy(() -> rows(cut, random)).isInstanceOf(EOFException.class);
    }

    @Seeds(200)
    @Timeout(60)
    void aDamagedAnswerThrowsNothingButIoException(RandomGenerator random) {
        var refused = 0;
        for (var round = 0; round < 100; round++) {
            var bytes = framed(random);
            for (var i = random.nextInt(3); i >= 0; i--)
                bytes[random.nextInt(bytes.length)] =
                        random.nextBoolean() ? (byte) random.nextInt() : bytes[random.nextInt(bytes.length)];
            try {
                rows(bytes, random);
            } catch (IOException e) {
                refused++;
            }
        }
        assertThat(refused).isPositive();
    }

    @Seeds(1)
    void boundsTheHead(RandomGenerator random) {
        for (var endless :
                List.of("HTTP/1.1 200 OK\r\n" + "a".repeat(70_000), "HTTP/1.1 100 Continue\r\n\r\n".repeat(9000))) {
            assertThatThrownBy(() -> response(endless.getBytes(StandardCharsets.UTF_8), random))
                    .hasMessageContaining("too long");
        }
    }

    private static int rows(byte[] bytes, RandomGenerator random) throws IOException {
        var answer = Answer.begin(response(bytes, random), ended -> {});
        var count = 0;
        for (var item = answer.next(); item.isPresent(); item = answer.next()) {
            while (item.get().row() != null) count++;
        }
        return count;
    }

    private static byte[] framed(RandomGenerator random) {
        var text = new StringBuilder(random.nextInt(5) == 0 ? "HTTP/1.1 100 Continue\r\n\r\n" : "");
        text.append("HTTP/1.1 200 OK\r\nX-RQLITE-VERSION: v1\r\n");
        if (random.nextBoolean()) {
            text.append("content-length: ")
                    .append(BODY.length())
                    .append("\r\n\r\n")
                    .append(BODY);
        } else {
            text.append("Transfer-Encoding: chunked\r\n\r\n");
            for (int at = 0, size; at < BODY.length(); at += size) {
                size = 1 + random.nextInt(BODY.length() - at);
                text.append(Integer.toHexString(size)).append(random.nextBoolean() ? ";a=b\r\n" : "\r\n");
                text.append(BODY, at, at + size).append("\r\n");
            }
            text.append(random.nextBoolean() ? "0\r\n\r\n" : "0\r\nTrailer: x\r\n\r\n");
        }
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static Response response(byte[] bytes, RandomGenerator random) throws IOException {
        return Response.read(new Response.Input(new ByteArrayInputStream(bytes) {
            @Override
            public synchronized int read(byte[] target, int offset, int length) {
                return super.read(target, offset, Math.min(length, 1 + random.nextInt(200)));
            }
        }));
    }
}
