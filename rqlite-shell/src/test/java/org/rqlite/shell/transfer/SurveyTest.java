// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.transfer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rqlite.shell.failure.Interrupt;
import org.rqlite.shell.file.InputFile;
import org.rqlite.shell.output.Output;
import org.rqlite.shell.value.Json;
import org.rqlite.shell.value.Value;
import org.rqlite.testkit.Seeds;

class SurveyTest {
    private static final String PEOPLE = "zip,name,price\n007,\"Zoë, €\",1.5\n123,Bob,\n";
    private static final String ROWS = "[\"007\",\"Zoë, €\",1.5] [\"123\",\"Bob\",null]";

    @TempDir
    Path folder;

    private Table table = new Table("t", List.of(), Set.of());
    private ImportOptions options = options("", "", 0);
    private Survey survey;

    private static ImportOptions options(String nullText, String decimal, int headerLine, ImportOptions.Flag... flags) {
        return new ImportOptions("", "", "", nullText, decimal, headerLine, 0, Set.of(flags));
    }

    private String read(String text) throws IOException {
        return read(text.getBytes(UTF_8));
    }

    private String read(byte[] bytes) throws IOException {
        var rows = new StringJoiner(" ");
        try (var file = InputFile.of(Files.write(folder.resolve("in"), bytes), new Interrupt())) {
            survey = new Survey(file, table, options, new Interrupt());
            survey.check(file.open());
            survey.convert(file.open(), line -> rows.add(Json.write(new Value.Items(line.values()))));
        }
        return rows.toString();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                PEOPLE,
                "zip;name;price\r\n007;Zoë, €;1,5\r\n123;Bob;",
                "zip\tname\tprice\r007\tZoë, €\t1.5\r123\tBob\t\r",
                "sep=|\nzip|name|price\n007|Zoë, €|1.5\n123|Bob|\n",
                "Customers\nof the shop\nin May\nonly\n\n" + PEOPLE,
                "Customers,,\nPrinted:,2026-05-01,\n,,\n" + PEOPLE + ",,\n\n\032",
                "# made by hand, in May\n" + PEOPLE,
                "zip, name, price\n007, \"Zoë, €\", 1.5\n123, Bob, \n",
                ",zip,name,price,\n,007,\"Zoë, €\",1.5,\n\n,123,Bob,,,\n",
                "\"zip\";\"name\";\"price\"\n\"007\";\"Zoë, €\";\"1.5\"\n\"123\";\"Bob\";\"\"\n",
                "{\"zip\":\"007\",\"name\":\"Zoë, €\",\"price\":1.5}\r\n\r\n{\"Name\":\"Bob\",\"zip\":\"123\"}",
                "[\n {\"zip\":\"007\",\"name\":\"Zoë, €\",\"price\":1.5},\n {\"zip\":\"123\",\"name\":\"Bob\"}\n]"
            })
    void readsTheSameRowsHoweverTheyWereSaved(String text) throws IOException {
        for (var encoding :
                List.of("UTF-8", "UTF-16", "UTF-16LE", "x-UTF-16LE-BOM", "X-UTF-32LE-BOM", "windows-1252")) {
            assertThat(read(text.getBytes(Charset.forName(encoding))))
                    .as(encoding)
                    .isEqualTo(ROWS);
            assertThat(survey.definition())
                    .isEqualTo("CREATE TABLE \"t\" (\"zip\" TEXT, \"name\" TEXT, \"price\" REAL)");
        }
        assertThat(read(Character.toString(0xfeff) + text)).isEqualTo(ROWS);
    }

    @Test
    void saysWhatItDetected() throws IOException {
        read("Übersicht\n\na;b\n1.234,5;1\n;\n2;n/a\n".getBytes(ISO_8859_1));

        assertThat(survey.remarks())
                .containsExactly(
                        folder.resolve("in")
                                + ": windows-1252, separated by semicolons, header in line 3, the text above it skipped, 1 empty row skipped.",
                        "In a, '1.234,5' is read as 1234.5.",
                        "The values of b are text, because line 6 has 'n/a'.");

        read("item,price\n,$\nnail,2\nTotal,2\n");
        assertThat(survey.remarks())
                .endsWith(
                        "Line 4 seems to hold totals. It is imported like the other rows.",
                        "The values of price are text, because line 2 has '$'.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 -9223372036854775808    | [0] [-9223372036854775808]
            1 9223372036854775808     | ["1"] ["9223372036854775808"]
            0.5 9007199254740993      | ["0.5"] ["9007199254740993"]
            0.1234567890123456789012  | ["0.1234567890123456789012"]
            +4930123 1                | ["+4930123"] ["1"]
            12E3 1                    | ["12E3"] ["1"]
            1.5e-3 .5 1.234           | [0.0015] [0.5] [1.234]
            "1,234.5" "2,000"         | [1234.5] [2000]
            192.168.100.200           | ["192.168.100.200"]
            """)
    void makesNumbersOnlyOfWhatLosesNothing(String values, String rows) throws IOException {
        assertThat(read("a\n" + values.replace(' ', '\n'))).isEqualTo(rows);
    }

    static List<Arguments> faults() {
        return List.of(
                arguments("a,b;c\nx,y;z\n", "line 1 can be split at commas or at semicolons", "--delimiter"),
                arguments("1,Ann\n2,Bob\n", "line 1 may be a header or a row", "--no-header"),
                arguments("a;b\nx;5\ny;1.234\n", "line 3 has '1.234' for b", "--decimal"),
                arguments("a,b\nx,\"1,234\"\n", "line 2 has '1,234' for b", "--decimal"),
                arguments("a,b\n\"x\ny\",1\nx,y,z\n", "line 4 has 3 fields, but the header in line 1 has 2", "quotes"),
                arguments("a,b,c\nx,y,z\nx,y", "line 3 has 2 fields", "--pad"),
                arguments("a,b\nx,y,z\nu,v,w\n", "line 2 has 3 fields", "--header-line"),
                arguments("a,b\nx,y\n\"open,1\nx,y\n", "line 3 opens a quote", "--no-quotes"),
                arguments("a\tb\n\"5\" nail\t1\n", "line 2 has text after a closing quote", "--no-quotes"),
                arguments("a,A\nx,y\n", "line 1 names the column 'A' twice", "rename"),
                arguments("a,b\n1,2\na,b\n3,4\n", "line 3 repeats the header", "remove"),
                arguments("a\n\303\251\n\351\n", "line 3 is not UTF-8, but line 2", "--encoding"),
                arguments("PK\3\4", "is a workbook", "save the sheet as CSV"),
                arguments("{\"a\":1}\n{\"a\":\n{\"a\":3}\n", "line 2 is not valid JSON", "correct"),
                arguments("{\"a\":1}\n[2]\n", "line 2 is not an object", "write each row"),
                arguments("\n\n", "the file has no rows", ""));
    }

    @ParameterizedTest
    @MethodSource("faults")
    void namesTheLineAndTheCure(String bytes, String fault, String cure) {
        assertThatThrownBy(() -> read(bytes.getBytes(ISO_8859_1))).hasMessageContainingAll(fault, cure);
    }

    @Test
    void theCuresWork() throws IOException {
        options = options("n/a", ",", 2, ImportOptions.Flag.PAD, ImportOptions.Flag.NO_QUOTES);
        assertThat(read("x;y\nitem;2025\n\"5\" nail;1.234\nn/a\n")).isEqualTo("[\"\\\"5\\\" nail\",1234] [null,null]");

        options = options("", "", 0, ImportOptions.Flag.NO_HEADER, ImportOptions.Flag.TEXT);
        assertThat(read("1;1.10\n")).isEqualTo("[\"1\",\"1.10\"]");
        assertThat(survey.columns()).containsExactly("column1", "column2");
    }

    @Test
    void anExistingTableDecidesNamesAndTypes() throws IOException {
        table = new Table(
                "t", List.of(new Table.Column("id", "INT"), new Table.Column("zip_code", "VARCHAR(9)")), Set.of("sum"));

        assertThat(read("Zip Code,SUM, ID \n1.10,3,007\n")).isEqualTo("[\"1.10\",7]");
        assertThat(survey.columns()).containsExactly("zip_code", "id");
        assertThatThrownBy(() -> read("id\n1\nmany\n")).hasMessageStartingWith("line 3 has 'many' for id");
        assertThatThrownBy(() -> read("id,city\n1,x\n"))
                .hasMessage("the table t has no column 'city', only id, zip_code");
    }

    @Test
    void jsonKeepsNestedValuesAndLongIntegers() throws IOException {
        assertThat(read("{\"a\":[1,{\"b\":null}],\"c\":true,\"d\":12345678901234567890}"))
                .isEqualTo("[\"[1,{\\\"b\\\":null}]\",1,\"12345678901234567890\"]");
    }

    @ParameterizedTest
    @Seeds(30)
    void readsWhatWasExported(RandomGenerator random) throws IOException {
        var pieces = List.of("", ",", ";", "\t", "\"", "\n", "\r\n", " ", "NULL", "語", "#", "\\");
        var rows = new ArrayList<List<Value>>();
        for (int i = 0; i < 20; i++) {
            var text = random.ints(random.nextInt(4), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining());
            rows.add(List.of(
                    Value.of(random.nextLong()),
                    i % 5 == 0 ? Value.NULL : new Value.Text(text),
                    Value.Blob.of(text.getBytes(UTF_8))));
        }
        var expected =
                rows.stream().map(row -> Json.write(new Value.Items(row))).collect(Collectors.joining(" "));

        assertThat(read(exported(Export::jsonLines, rows))).isEqualTo(expected);
        for (char delimiter : new char[] {',', ';', '\t'})
            assertThat(read(exported(out -> Export.csv(out, delimiter, "", Export.Audience.PROGRAM), rows)))
                    .isEqualTo(expected);
    }

    @Test
    void aSpreadsheetGetsNoFormula() {
        var row = List.of(new Value.Text("=1+1"), Value.of(-5), new Value.Text(" @x;=2"));

        assertThat(exported(out -> Export.csv(out, ',', "", Export.Audience.SPREADSHEET), List.of(row)))
                .isEqualTo(Character.toString(0xfeff) + "a,b,'-c\r\n'=1+1,-5,' @x;'=2\r\n");
    }

    private static String exported(Function<Output, Export> format, List<List<Value>> rows) {
        var bytes = new ByteArrayOutputStream();
        try (var out = new Output(bytes, Output.Device.FILE)) {
            var export = format.apply(out);
            export.begin(List.of("a", "b", "-c"));
            rows.forEach(export::row);
        }
        return bytes.toString(UTF_8);
    }
}
