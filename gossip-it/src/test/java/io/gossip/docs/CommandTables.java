package io.gossip.docs;

import io.gossip.cli.command.RootCommand;
import io.gossip.cli.simulation.SwarmRunner;
import io.gossip.sim.experiment.Scenario;
import io.gossip.sim.scenario.Scenarios;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The command as its own help describes it. */
final class CommandTables {
    /** Have more options than a line can hold. */
    private static final List<String> LONG = List.of("demo", "agent", "sim");

    private static final Set<String> OF_ALL = Set.of("--agent", "--json", "--help");

    private CommandTables() {}

    /** {@return all commands, without the options that all of them have} */
    static Table commands() {
        final Table table = new Table("command", "purpose");
        RootCommand.commandLine(Map.of()).getSubcommands().forEach((name, command) -> {
            final CommandSpec spec = command.getCommandSpec();
            table.row(Table.code(name + arguments(spec)), spec.usageMessage().description()[0]);
        });
        return table;
    }

    /** {@return the options that {@link #commands} leaves out, and the scenarios} */
    static Table options() {
        final Table table = new Table("command", "options or values");
        final Map<String, CommandLine> commands =
                RootCommand.commandLine(Map.of()).getSubcommands();
        for (final String name : LONG) {
            final CommandSpec spec = commands.get(name).getCommandSpec();
            table.row(Table.code(name), listed(ownOptions(spec).map(OptionSpec::longestName)));
        }
        return table.row(
                Table.code("sim --scenario"),
                listed(Stream.concat(Scenarios.all().stream().map(Scenario::name), Stream.of(SwarmRunner.SCENARIO))));
    }

    private static String listed(final Stream<String> items) {
        return items.map(Table::code).collect(Collectors.joining(", "));
    }

    private static Stream<OptionSpec> ownOptions(final CommandSpec spec) {
        return spec.options().stream().filter(option -> !OF_ALL.contains(option.longestName()));
    }

    private static String arguments(final CommandSpec spec) {
        if (LONG.contains(spec.name())) {
            return " [OPTION...]";
        }
        return Stream.concat(ownOptions(spec), spec.positionalParameters().stream())
                .map(argument -> argument.arity().min() == 0 || argument.isOption()
                        ? " [" + synopsis(argument) + "]"
                        : " " + synopsis(argument))
                .collect(Collectors.joining());
    }

    private static String synopsis(final ArgSpec argument) {
        final List<String> words = argument instanceof final OptionSpec option
                ? argument.arity().max() == 0
                        ? List.of(option.longestName())
                        : List.of(option.longestName(), argument.paramLabel())
                : List.of(argument.paramLabel());
        final boolean isRepeated =
                argument.isMultiValue() && argument.splitRegex().isEmpty();
        return String.join(" ", words) + (isRepeated ? "..." : argument.isMultiValue() ? ",..." : "");
    }
}
