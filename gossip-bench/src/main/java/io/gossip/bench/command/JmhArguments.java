package io.gossip.bench.command;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;

/**
 * The arguments that JMH's own parser reads. Regular expressions also match the short names of the report, such as
 * {@code Merge.allNewer}.
 *
 * @param options the parsed arguments, with the benchmarks that a short name includes or excludes added by their full names
 * @param includes the regular expressions that select benchmarks, as the user wrote them
 * @param hasOptions whether there is any argument besides those expressions
 */
record JmhArguments(CommandLineOptions options, List<Pattern> includes, boolean hasOptions) {
    /**
     * Parses and checks the arguments.
     *
     * @throws CommandLineOptionException if JMH rejects them, no benchmark matches, or no benchmark has a parameter that is set
     */
    static JmhArguments parse(final List<String> arguments) throws CommandLineOptionException {
        final CommandLineOptions given = options(arguments);
        final List<Pattern> includes = compile(given.getIncludes());
        final Set<String> included = Selection.matching(includes.isEmpty() ? List.of(Pattern.compile("")) : includes);
        final Set<String> excluded = Selection.matching(compile(given.getExcludes()));
        if (excluded.containsAll(included)) {
            throw new CommandLineOptionException("no benchmark matches, regex=" + includes
                    + (given.getExcludes().isEmpty() ? "" : " excluded=" + given.getExcludes())
                    + "; there are " + String.join(", ", Selection.subjects()) + ", and -l lists their methods");
        }
        requireKnownParameters(arguments);

        final List<String> expanded = new ArrayList<>(List.of(Selection.exactly(included)));
        addOption(expanded, "-e", excluded);
        addOption(expanded, "-wmb", Selection.matching(compile(given.getWarmupIncludes())));
        expanded.addAll(arguments);
        return new JmhArguments(options(expanded), includes, arguments.size() > includes.size());
    }

    /**
     * Prints JMH's help or one of its lists to standard output, if an option asks for that.
     *
     * @return whether something was printed, in which case no benchmark is to run
     */
    boolean printRequestedListing() throws IOException {
        if (options.shouldHelp()) {
            options.showHelp();
        } else if (options.shouldList()) {
            new Runner(options).list();
        } else if (options.shouldListWithParams()) {
            new Runner(options).listWithParams(options);
        } else if (options.shouldListProfilers()) {
            options.listProfilers();
        } else if (options.shouldListResultFormats()) {
            options.listResultFormats();
        } else {
            return false;
        }
        return true;
    }

    private static CommandLineOptions options(final List<String> arguments) throws CommandLineOptionException {
        try {
            return new CommandLineOptions(arguments.toArray(String[]::new));
        } catch (final CommandLineOptionException e) {
            throw new CommandLineOptionException(
                    e.getMessage() + ", arguments=" + arguments + "; --help lists the options", e);
        }
    }

    private static void addOption(final List<String> arguments, final String option, final Set<String> benchmarks) {
        if (!benchmarks.isEmpty()) {
            arguments.addAll(List.of(option, Selection.exactly(benchmarks)));
        }
    }

    private static List<Pattern> compile(final List<String> expressions) throws CommandLineOptionException {
        try {
            return expressions.stream().map(Pattern::compile).toList();
        } catch (final PatternSyntaxException e) {
            throw new CommandLineOptionException(
                    "not a regular expression, regex='" + e.getPattern() + "' reason='" + e.getDescription() + "'", e);
        }
    }

    /** JMH ignores a misspelled parameter and measures the default values, and its parser does not reveal the names. */
    private static void requireKnownParameters(final List<String> arguments) throws CommandLineOptionException {
        final Set<String> known = Selection.parameters();
        for (int i = 1; i < arguments.size(); i++) {
            final String name = arguments.get(i).split("=", 2)[0];
            if (arguments.get(i - 1).equals("-p") && !known.contains(name)) {
                throw new CommandLineOptionException("no benchmark has this parameter, name='" + name + "'; there are "
                        + String.join(", ", known) + ", and -lp lists their values");
            }
        }
    }
}
