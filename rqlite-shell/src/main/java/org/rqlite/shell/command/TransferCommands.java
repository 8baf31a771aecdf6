// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.command;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.rqlite.shell.database.Database;
import org.rqlite.shell.failure.Interrupt;
import org.rqlite.shell.failure.ShellException;
import org.rqlite.shell.file.WholeFile;
import org.rqlite.shell.output.Output;
import org.rqlite.shell.output.Screen;
import org.rqlite.shell.sql.Splitter;
import org.rqlite.shell.sql.Sql;
import org.rqlite.shell.sql.Token;
import org.rqlite.shell.transfer.Export;
import org.rqlite.shell.transfer.Import;
import org.rqlite.shell.transfer.ImportOptions;
import picocli.CommandLine.ParseResult;

/// The arguments of `.import` and `.export`.
public final class TransferCommands {
    private final Database database;
    private final Screen screen;
    private final Interrupt interrupt;

    TransferCommands(Database database, Screen screen, Interrupt interrupt) {
        this.database = database;
        this.screen = screen;
        this.interrupt = interrupt;
    }

    /// Empty for a command without options.
    public static Optional<Syntax> syntax(Command command) {
        if (command == Command.IMPORT) return Optional.of(importSyntax());
        return command == Command.EXPORT ? Optional.of(exportSyntax()) : Optional.empty();
    }

    private static Syntax importSyntax() {
        return new Syntax(
                        ".import [OPTIONS] FILE TABLE",
                        "Reads rows into a table, and creates the table if there is none.",
                        "Whatever no option states is detected.")
                .option("--format FORMAT", "csv, tsv or jsonl")
                .option("--encoding NAME", "The encoding, such as windows-1250")
                .option("--delimiter CHAR", "The character between fields, or tab")
                .option("--header-line N", "The line that names the columns")
                .option("--no-header", "Take the fields in the order of the columns")
                .option("--no-quotes", "Read quotes as ordinary characters")
                .option("--null TEXT", "The field that means NULL (default: empty)")
                .option("--decimal CHAR", "The decimal mark: . or ,")
                .option("--text", "Send every field as text")
                .option("--pad", "Fill short rows with NULL")
                .option("--from-line N", "Leave out the rows before this line");
    }

    private static Syntax exportSyntax() {
        return new Syntax(".export [OPTIONS] FILE TABLE|QUERY", "Writes the rows of a table or a query to a file.")
                .option("--format FORMAT", "csv, tsv or jsonl (default: by the file's name)")
                .option("--delimiter CHAR", "The character between fields, or tab")
                .option("--null TEXT", "The field that means NULL (default: empty)")
                .option("--spreadsheet", "Keep text such as =1+1 from becoming a formula");
    }

    void importFile(Words arguments) {
        var words = new ArrayList<String>();
        while (!arguments.rest().isEmpty()) words.add(arguments.next());
        var parsed = importSyntax().parse(words);
        var operands = Syntax.operands(parsed);
        if (operands.size() != 2)
            throw new ShellException(
                    "please specify a file and a table, with quotes around a name that has blanks; see .help import");
        var flags = EnumSet.allOf(ImportOptions.Flag.class);
        flags.removeIf(flag ->
                !parsed.matchedOptionValue(flag.name().toLowerCase(Locale.ROOT).replace('_', '-'), false));
        var options = new ImportOptions(
                value(parsed, "--format", "csv|tsv|jsonl", "csv, tsv or jsonl"),
                delimiter(parsed),
                parsed.matchedOptionValue("--encoding", ""),
                parsed.matchedOptionValue("--null", ""),
                value(parsed, "--decimal", "[.,]", "a point or a comma"),
                line(parsed, "--header-line"),
                line(parsed, "--from-line"),
                flags);
        if (options.headerLine() > 0 && flags.contains(ImportOptions.Flag.NO_HEADER))
            throw new ShellException("give either --header-line or --no-header");
        new Import(database, screen, interrupt)
                .run(Words.path(operands.get(0)), operands.get(1).replaceFirst(";$", ""), options);
    }

    void exportFile(Words arguments) {
        var syntax = exportSyntax();
        var words = new ArrayList<String>();
        takeOptions(syntax, arguments, words);
        var file = arguments.next();
        takeOptions(syntax, arguments, words);
        var source = arguments.rest();
        var first = arguments.next();
        takeOptions(syntax, arguments, words);
        var query = query(arguments.rest().isEmpty() ? first : source, syntax);
        var writer = writer(syntax.parse(words), file);
        var count = new AtomicLong();
        WholeFile.write(Words.path(file), stream -> {
            var out = new Output(stream, Output.Device.FILE);
            var export = writer.apply(out);
            database.query(query, export);
            out.flush();
            count.set(export.count());
        });
        screen.report("Exported " + Export.rows(count.get()) + " to " + file + ".");
    }

    private static void takeOptions(Syntax syntax, Words arguments, List<String> words) {
        while (arguments.rest().startsWith("--")) {
            words.add(arguments.next());
            if (syntax.takesValue(words.getLast())) words.add(arguments.next());
        }
    }

    private static Sql query(String source, Syntax syntax) {
        if (source.isEmpty())
            throw new ShellException("please specify a file, and a table or a query; see .help export");
        if (!source.matches("(?is)(SELECT|WITH|VALUES)[\\s(*].*"))
            return new Sql("SELECT * FROM " + Sql.name(source.replaceFirst(";$", "")));
        if (Token.all(source)
                .anyMatch(token -> syntax.names().stream().anyMatch(name -> source.startsWith(name, token.start()))))
            throw new ShellException("an option behind a query would be a comment: put it before the file");
        var query = new Sql(source);
        if (!query.onlyReads() || Splitter.split(source).size() > 1)
            throw new ShellException("only a single query that writes nothing can be exported");
        return query;
    }

    private static Function<Output, Export> writer(ParseResult parsed, String file) {
        var format = value(parsed, "--format", "csv|tsv|jsonl", "csv, tsv or jsonl");
        if (format.isEmpty()) format = file.substring(file.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
        if (format.equals("jsonl") || format.equals("ndjson")) {
            if (parsed.matchedOptions().size() > (parsed.hasMatchedOption("--format") ? 1 : 0))
                throw new ShellException("--delimiter, --null and --spreadsheet are only for CSV and TSV");
            return Export::jsonLines;
        }
        if (!format.equals("csv") && !format.equals("tsv"))
            throw new ShellException("the name " + file
                    + " does not tell the format: end it with .csv, .tsv or .jsonl, or give --format");
        char delimiter = (delimiter(parsed) + (format.equals("csv") ? "," : "\t")).charAt(0);
        var audience = parsed.matchedOptionValue("--spreadsheet", false)
                ? Export.Audience.SPREADSHEET
                : Export.Audience.PROGRAM;
        return out -> Export.csv(out, delimiter, parsed.matchedOptionValue("--null", ""), audience);
    }

    private static String delimiter(ParseResult parsed) {
        var text = value(
                parsed,
                "--delimiter",
                "tab|\\\\t|[\\x01-\\xff&&[^\"\\r\\n]]",
                "one character other than a quote, or tab");
        return text.length() > 1 ? "\t" : text;
    }

    private static long line(ParseResult parsed, String name) {
        return Long.parseLong("0" + value(parsed, name, "[1-9]\\d{0,15}", "the number of a line"));
    }

    private static String value(ParseResult parsed, String name, String pattern, String expected) {
        var text = parsed.matchedOptionValue(name, "");
        if (parsed.hasMatchedOption(name) && !text.matches(pattern))
            throw new ShellException(name + " must be " + expected + ", not '" + text + "'");
        return text;
    }
}
