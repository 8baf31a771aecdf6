// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.output;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.rqlite.shell.failure.Interrupt;
import org.rqlite.shell.value.Json;
import org.rqlite.shell.value.Value;
import org.rqlite.testkit.Seeds;

class ModeTest {
    private static String printed(Mode mode, Output.Device device, int width, String json) {
        var bytes = new ByteArrayOutputStream();
        var rows = Json.parse(json.getBytes(UTF_8)).items();
        try (var out = new Output(bytes, device);
                var spool = new Spool(new Interrupt())) {
            spool.begin(rows.getFirst().items().stream().map(Value::text).toList());
            rows.stream().skip(1).forEach(row -> spool.row(row.items()));
            mode.print(
                    spool, new Screen(Screen.Input.SCRIPT, out, out, Map.of(), () -> new Screen.Size(width, 0)), out);
        }
        return bytes.toString(UTF_8);
    }

    @Test
    void aBoxWrapsToTheWidthAndAlignsWideCharacters() {
        var rows = """
                [["n","text"],[1,"日本語のテキスト"],[20,"several short words"],[null,"NULL"]]""";

        assertThat(printed(Mode.BOX, Output.Device.TERMINAL, 24, rows)).isEqualTo("""
                ┌──────┬───────────────┐
                │    n │ text          │
                ├──────┼───────────────┤
                │    1 │ 日本語のテキ  │
                │      │ スト          │
                ├──────┼───────────────┤
                │   20 │ several short │
                │      │ words         │
                ├──────┼───────────────┤
                │ NULL │ 'NULL'        │
                └──────┴───────────────┘
                """);
    }

    @Test
    void aBoxWithTooManyColumnsBecomesAList() {
        assertThat(printed(Mode.BOX, Output.Device.TERMINAL, 12, "[[\"a\",\"bb\",\"c\"],[1,2,3]]"))
                .isEqualTo(" a = 1\nbb = 2\n c = 3\n");
    }

    @Test
    void markdownKeepsTextFromBecomingMarkup() {
        assertThat(printed(Mode.MARKDOWN, Output.Device.FILE, 0, "[[\"a_b\"],[\"<i>|\\n*\"]]"))
                .isEqualTo("""
                | a_b          |
                |--------------|
                | \\<i>\\|<br>\\* |
                """);
    }

    @Test
    void jsonKeepsColumnsOfTheSameName() {
        assertThat(printed(Mode.JSON, Output.Device.FILE, 0, "[[\"id\",\"id\"],[9007199254740993,null]]"))
                .isEqualToIgnoringWhitespace("[{\"id\":9007199254740993,\"id:1\":null}]");
    }

    @ParameterizedTest
    @Seeds(30)
    void noNameOrValueDrivesTheTerminalOrLeavesItsBox(RandomGenerator random) {
        var alphabet = new int[] {'a', ' ', '\n', '\r', '\t', 7, 27, 0x7f, 0x9b, 0x202e, 0x301, '語', 0x1f600};
        var text = Json.quoted(new String(
                random.ints(40, 0, alphabet.length).map(i -> alphabet[i]).toArray(), 0, 40));
        var rows = "[[" + text + ",\"b\"],[" + text + "," + text + "]]";
        int width = random.nextInt(27, 80);

        for (var mode : Mode.values())
            assertThat(printed(mode, Output.Device.TERMINAL, width, rows))
                    .doesNotContainPattern("[\\p{Cc}\\p{Cf}&&[^\\n\\t]]");
        var widths = printed(Mode.BOX, Output.Device.TERMINAL, width, rows)
                .lines()
                .map(Cells::width)
                .distinct();
        assertThat(widths).singleElement().matches(only -> only <= width);
    }

    @Test
    void aSpoolGivesBackWhatWentToItsFile() {
        var rows = IntStream.range(0, 30_000)
                .mapToObj(i ->
                        List.of(Value.of(i), Value.NULL, new Value.Text("ü\n"), Value.Blob.of(new byte[] {(byte) i})))
                .toList();
        try (var spool = new Spool(new Interrupt())) {
            rows.forEach(spool::row);

            for (int pass = 0; pass < 2; pass++) {
                var replayed = new ArrayList<List<Value>>();
                spool.replay(replayed::add);
                assertThat(replayed).isEqualTo(rows);
            }
        }
    }
}
