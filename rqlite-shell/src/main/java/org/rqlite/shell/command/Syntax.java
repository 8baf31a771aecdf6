// SPDX-License-Identifier: Apache-2.0
package org.rqlite.shell.command;

import java.util.Arrays;
import java.util.List;
import org.rqlite.shell.failure.ShellException;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/// The options of a command line. They are declared in code, since annotations would need reflection.
public final class Syntax {
    private final CommandSpec spec = CommandSpec.create();

    public Syntax(String synopsis, String... description) {
        spec.usageMessage()
                .customSynopsis(synopsis)
                .description(description)
                .sortOptions(false)
                .longOptionsMaxWidth(24)
                .optionListHeading("%n");
        spec.parser().expandAtFiles(false).overwrittenOptionsAllowed(true);
        spec.interpolateVariables(false);
        spec.addPositional(PositionalParamSpec.builder()
                .index("0..*")
                .arity("0..*")
                .type(String[].class)
                .hidden(true)
                .build());
    }

    /// Adds an option.
    ///
    /// @param usage the names, and the label of the value if there is one: `-H --host HOST`
    public Syntax option(String usage, String description) {
        var words = usage.split(" ", -1);
        var label = words[words.length - 1];
        var option = label.startsWith("-")
                ? OptionSpec.builder(words).type(boolean.class)
                : OptionSpec.builder(Arrays.copyOf(words, words.length - 1))
                        .type(String.class)
                        .paramLabel(label);
        spec.addOption(option.description(description).build());
        return this;
    }

    public Syntax footer(String... lines) {
        spec.usageMessage().footer(lines);
        return this;
    }

    public List<String> names() {
        return spec.options().stream().map(OptionSpec::longestName).toList();
    }

    public boolean takesValue(String name) {
        var option = spec.optionsMap().get(name);
        return option != null && option.type() == String.class;
    }

    public String help() {
        return new CommandLine(spec).getUsageMessage(CommandLine.Help.Ansi.OFF);
    }

    public ParseResult parse(List<String> words) {
        try {
            return new CommandLine(spec).parseArgs(words.toArray(String[]::new));
        } catch (ParameterException e) {
            // what follows a mistyped option may be a password
            throw new ShellException(String.valueOf(e.getMessage())
                    .replaceFirst("(?s)^Unknown options?: '([^=':]*).*", "unknown option $1"));
        }
    }

    /// The words that are no options.
    public static List<String> operands(ParseResult parsed) {
        return List.of(parsed.matchedPositionalValue(0, new String[0]));
    }
}
