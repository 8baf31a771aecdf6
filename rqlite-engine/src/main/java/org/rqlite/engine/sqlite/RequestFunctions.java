// SPDX-License-Identifier: Apache-2.0
package org.rqlite.engine.sqlite;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The functions of the writer's connection whose result would differ from node to node, bound to the
/// request that runs (S7, I2). They also serve column defaults, triggers and views, which no rewriting of
/// the text would reach.
///
/// They stay for the life of the connection: SQLite does not bring its own back when one is removed.
/// Apply thread only.
final class RequestFunctions implements AutoCloseable {
    private static final int RANDOM_BLOB_SIZE_MAX = 128 << 20;
    private static final Map<String, Integer> UUID_VERSIONS =
            Map.of("uuid", 4, "uuid4", 4, "gen_random_uuid", 4, "uuid7", 7);
    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern("uuuu-MM-dd", Locale.ROOT);
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);
    private static final DateTimeFormatter TIMESTAMP = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);

    private final TimeFunctions timeFunctions;
    private long timeMillis;
    private long seed;
    private long draws; // of 64 random bits each, within the request
    private long blobBytesMax = Long.MAX_VALUE;
    private @Nullable SplittableRandom random; // made at the first use within a request

    private RequestFunctions(TimeFunctions timeFunctions) {
        this.timeFunctions = timeFunctions;
    }

    /// Puts all of them in place.
    static RequestFunctions install(SqliteConnection writer) {
        var functions = new RequestFunctions(TimeFunctions.install(writer));
        writer.define("random", 0, false, call -> call.answer(functions.draw()));
        writer.define("randomblob", 1, false, functions::randomBlob);
        writer.define("current_date", 0, false, call -> call.answer(functions.now(DATE)));
        writer.define("current_time", 0, false, call -> call.answer(functions.now(TIME)));
        writer.define("current_timestamp", 0, false, call -> call.answer(functions.now(TIMESTAMP)));
        writer.define("total_changes", 0, false, _ -> {
            throw new SqliteException(1, "total_changes() is not supported: it counts from the start of the node");
        });
        MathFunctions.install(writer);
        for (var taken : writer.extensions().functions()) {
            var version = UUID_VERSIONS.get(taken.name());
            if (version != null && taken.arguments() == 0)
                writer.replace(taken, call -> call.answer(functions.uuid(version)));
        }
        return functions;
    }

    /// Keeps `randomblob()`, which works on the Java heap, from exhausting it. Not for the log.
    void limitBlobs(long bytesMax) {
        blobBytesMax = bytesMax;
    }

    /// Starts a request.
    void begin(long requestTimeMillis, long requestSeed) {
        timeMillis = requestTimeMillis;
        seed = requestSeed;
        random = null;
        draws = 0;
        timeFunctions.begin(requestTimeMillis);
    }

    /// The functions of time that look at the word `now`, see [TimeFunctions].
    TimeFunctions timeFunctions() {
        return timeFunctions;
    }

    /// How far the request has come in its random sequence.
    long draws() {
        return draws;
    }

    /// Moves forward to a place that [#draws] has told.
    void skipTo(long place) {
        while (draws < place) {
            var _ = draw();
        }
    }

    private long draw() {
        draws++;
        return random().nextLong();
    }

    private SplittableRandom random() {
        var current = random;
        if (current == null) {
            current = new SplittableRandom(seed);
            random = current;
        }
        return current;
    }

    private void randomBlob(SqlFunction.Call call) {
        var size = call.argument(0) instanceof Long wanted ? wanted : Numbers.wholePart(call.argument(0));
        if (size > RANDOM_BLOB_SIZE_MAX) throw new SqliteException(18, "string or blob too big");
        if (size > blobBytesMax) throw new SqliteException(ResultCodes.NO_MEMORY, ValueLimit.exceeded(blobBytesMax));
        var bytes = new byte[(int) Math.max(1, size)];
        random().nextBytes(bytes);
        draws += Math.ceilDiv(bytes.length, Long.BYTES);
        call.answer(bytes);
    }

    /// By RFC 9562, from the seed and the time of the request (E2).
    private String uuid(int version) {
        var high = draw();
        if (version == 7) high = (timeMillis << 16) | (high & 0xffff);
        return new UUID((high & ~0xf000L) | ((long) version << 12), (draw() >>> 2) | Long.MIN_VALUE).toString();
    }

    private String now(DateTimeFormatter format) {
        return format.format(Instant.ofEpochMilli(timeMillis).atOffset(ZoneOffset.UTC));
    }

    @Override
    public void close() {
        timeFunctions.close();
    }
}
