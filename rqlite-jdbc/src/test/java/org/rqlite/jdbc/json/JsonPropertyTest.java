// SPDX-License-Identifier: Apache-2.0
package org.rqlite.jdbc.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.testkit.Seeds;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

class JsonPropertyTest {
    private static final JsonFactory JACKSON = new JsonFactory();
    private static final String MARKS = "{}[],:\"\\u0-+.eEtfn 19\n";

    @Seeds(200)
    void whatIsWrittenIsReadBackByUsAndByJackson(RandomGenerator random) throws IOException {
        var values = values(random);
        var json = written(values);

        assertThat(ours(json, random)).isEqualTo(values);
        assertThat(jacksons(json)).isEqualTo(values);
    }

    @Seeds(100)
    void readsEscapesOfAnyCharacter(RandomGenerator random) throws IOException {
        var text = text(random);
        var json = new StringBuilder("[\"");
        text.codePoints().forEach(point -> {
            if (point > '\\' && random.nextBoolean()) json.appendCodePoint(point);
            else for (var half : Character.toChars(point)) json.append("\\u%04X".formatted((int) half));
        });

        assertThat(ours((json + "\\/\\b\\f\\r\\t\"]").getBytes(StandardCharsets.UTF_8), random))
                .containsExactly(text + "/\b\f\r\t");
    }

    @Seeds(200)
    @Timeout(60)
    void damagedInputIsRefusedOrReadAsJacksonReadsIt(RandomGenerator random) throws IOException {
        var whole = written(values(random));
        for (var round = 0; round < 100; round++) {
            var json = Arrays.copyOf(whole, random.nextInt(5) == 0 ? 1 + random.nextInt(whole.length) : whole.length);
            json[random.nextInt(json.length)] =
                    (byte) (random.nextBoolean() ? random.nextInt() : MARKS.charAt(random.nextInt(MARKS.length())));
            List<Object> read;
            try {
                read = ours(json, random);
            } catch (MalformedJsonException e) {
                continue;
            }
            // Jackson refuses bytes that are not UTF-8, which we replace.
            var mended = new String(json, StandardCharsets.UTF_8).getBytes(StandardCharsets.UTF_8);
            assertThat(read).isEqualTo(jacksons(mended));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "[1,]",
                "[,1]",
                "[1 2]",
                "01",
                "1.",
                "-",
                "+1",
                ".5",
                "1e",
                "9223372036854775808",
                "nul",
                "\"a",
                "\"\\x\"",
                "\"\\u12\"",
                "\"\n\"",
                "{\"a\"}",
                "{\"a\":1,}",
                "{1:1}",
                "[]]",
                "[}"
            })
    void refusesWhatIsNotJson(String json) {
        assertThatThrownBy(() -> skip(json)).isInstanceOf(MalformedJsonException.class);
    }

    @Test
    void boundsDepthAndNumbers() throws IOException {
        skip("[".repeat(JsonReader.DEPTH_MAX) + "1" + "]".repeat(JsonReader.DEPTH_MAX));
        skip(" { \"a\" : [ true , false ] , \"b\" : { } } ");

        assertThatThrownBy(() -> skip("[".repeat(1_000_000))).hasMessageContaining("levels");
        assertThatThrownBy(() -> skip("0." + "1".repeat(JsonReader.NUMBER_LENGTH_MAX)))
                .hasMessageContaining("shorter number");
    }

    @Test
    void notANumberIsNullAsInSqlite() {
        assertThat(new JsonWriter().real(Double.NaN).toBytes()).asString().isEqualTo("null");
    }

    private static void skip(String json) throws IOException {
        var reader = new JsonReader(new ByteArrayInputStream(json.getBytes(StandardCharsets.UTF_8)));
        reader.skip();
        reader.end();
    }

    private static List<Object> values(RandomGenerator random) {
        var edges = Arrays.<Object>asList(
                null,
                0L,
                Long.MIN_VALUE,
                Long.MAX_VALUE,
                1.0,
                -0.0,
                Double.MIN_VALUE,
                Double.MAX_VALUE,
                Double.POSITIVE_INFINITY,
                Double.NEGATIVE_INFINITY,
                "");
        var values = new ArrayList<Object>();
        for (var i = random.nextInt(20); i > 0; i--) {
            var real = Double.longBitsToDouble(random.nextLong());
            switch (random.nextInt(4)) {
                case 0 -> values.add(random.nextLong() >> random.nextInt(64));
                case 1 -> values.add(Double.isNaN(real) ? 0.1 : real);
                case 2 -> values.add(text(random));
                default -> values.add(edges.get(random.nextInt(edges.size())));
            }
        }
        return values;
    }

    private static String text(RandomGenerator random) {
        var text = new StringBuilder();
        for (var i = random.nextInt(random.nextInt(20) == 0 ? 3000 : 12); i > 0; i--) {
            text.appendCodePoint(
                    switch (random.nextInt(6)) {
                        case 0 -> random.nextInt(0x80, 0xD800);
                        case 1 -> random.nextInt(0x10000, 0x110000);
                        default -> random.nextInt(0x80);
                    });
        }
        return text.toString();
    }

    private static byte[] written(List<Object> values) {
        var json = new JsonWriter().raw("[");
        for (var i = 0; i < values.size(); i++) {
            if (i > 0) json.raw(",");
            if (values.get(i) instanceof Long integer) json.integer(integer);
            else if (values.get(i) instanceof Double real) json.real(real);
            else if (values.get(i) instanceof String text) json.string(text);
            else json.raw("null");
        }
        return json.raw("]").toBytes();
    }

    /// The bytes come in pieces of any size, as from a network.
    private static List<Object> ours(byte[] json, RandomGenerator random) throws IOException {
        var pieceMax = 1 << random.nextInt(13);
        var reader = new JsonReader(new ByteArrayInputStream(json) {
            @Override
            public synchronized int read(byte[] target, int offset, int length) {
                return super.read(target, offset, Math.min(length, 1 + random.nextInt(pieceMax)));
            }
        });
        var values = new ArrayList<Object>();
        reader.beginArray();
        while (reader.hasItem()) values.add(reader.scalar());
        reader.end();
        return values;
    }

    private static List<Object> jacksons(byte[] json) {
        var values = new ArrayList<Object>();
        try (var parser = JACKSON.createParser(ObjectReadContext.empty(), json)) {
            for (var token = parser.nextToken(); token != null; token = parser.nextToken()) {
                switch (token) {
                    case VALUE_NUMBER_INT -> values.add(parser.getLongValue());
                    case VALUE_NUMBER_FLOAT -> values.add(parser.getDoubleValue());
                    case VALUE_STRING -> values.add(parser.getString());
                    case VALUE_NULL -> values.add(null);
                    default -> {}
                }
            }
        }
        return values;
    }
}
