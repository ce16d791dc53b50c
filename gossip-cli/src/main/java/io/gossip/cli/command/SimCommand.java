package io.gossip.cli.command;

import io.gossip.InvalidValueException;
import io.gossip.cli.report.Terminal;
import io.gossip.cli.simulation.Simulation;
import io.gossip.cli.simulation.SimulationResult;
import io.gossip.cli.simulation.SimulationSettings;
import io.gossip.cli.simulation.SwarmRunner;
import io.gossip.sim.experiment.Scenario;
import io.gossip.sim.scenario.Scenarios;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Runs clusters in virtual time. */
@Command(
        name = "sim",
        description = {
            "Run clusters of the real protocol code in virtual time. Measure the latency of writes, the time to detect "
                    + "failures, false positives and traffic.",
            "Options with a list of values (--nodes 100,1000 --loss 0,0.2) run every combination. One seed gives one "
                    + "result, on every machine."
        })
final class SimCommand implements Callable<Integer> {
    private static final List<String> SWARM_OPTIONS =
            List.of("--scenario", "--nodes", "--seed", "--seeds", "--jobs", "--json", "--aged", "--deployed");

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec;

    @Mixin
    private GridOptions grid;

    @Option(
            names = "--seed",
            paramLabel = "SEED",
            defaultValue = "1",
            description = "The first random seed, which determines the whole run. Default: ${DEFAULT-VALUE}.")
    private long seed;

    @Option(
            names = "--seeds",
            paramLabel = "COUNT",
            defaultValue = "1",
            description = "Number of runs, each with the next seed. Default: ${DEFAULT-VALUE}.")
    private int seeds;

    @Option(
            names = "--jobs",
            paramLabel = "COUNT",
            defaultValue = "1",
            description =
                    "Number of parallel runs; each needs a processor and its own memory. Default: ${DEFAULT-VALUE}.")
    private int jobs;

    @Option(
            names = "--one-cluster",
            description =
                    "Run scenarios and losses one after another in one cluster, which saves time with thousands of nodes. For "
                            + "write, sustained, burst and quiet; another scenario may come last.")
    private boolean isOneCluster;

    @Option(names = "--html", paramLabel = "FILE", description = "Also write an HTML report with plots.")
    private Optional<Path> html;

    @Option(names = "--json", description = "Print one JSON object at the end, and nothing else.")
    private boolean isJson;

    /** @return what there is to choose from, for the end of the help */
    static String[] footer() {
        final Stream<String> lines = Scenarios.all().stream()
                .map(scenario -> String.format(
                        "  %-10s%s%s, %s",
                        scenario.name(), scenario.summary(), affected(scenario), TimeSpan.text(scenario.duration())))
                // The library formats it once more.
                .map(line -> line.replace("%", "%%"));
        return Stream.of(
                        Stream.of("", "Scenarios, with their default durations:"),
                        lines,
                        Stream.of("  swarm     random settings, workloads and faults, checked for safety and progress"),
                        Stream.of(Examples.footer("sim")))
                .flatMap(part -> part)
                .toArray(String[]::new);
    }

    /** {@return to how many nodes it happens, where it is a part of them} */
    private static String affected(final Scenario scenario) {
        final int share = scenario.affected(1_000) / 10;
        return share == 0 || share == 100 ? "" : " (" + share + " %)";
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        final PrintWriter out = spec.commandLine().getOut();
        if (checked(grid::isSwarm)) {
            return checked(this::swarm).run(out, isJson) ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
        }
        final SimulationSettings settings = checked(this::settings);
        final int columns = isJson ? Integer.MAX_VALUE : RootCommand.columns(spec);
        final SimulationResult result =
                Simulation.run(settings, isJson ? Optional.empty() : Optional.of(out), columns, terminal());
        if (html.isPresent()) {
            Files.writeString(html.get(), result.html());
        }
        out.print(isJson ? result.json() + "\n" : result.summary(columns));
        out.flush();
        return result.isConverged() ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
    }

    private Optional<PrintWriter> terminal() {
        return Terminal.takesErrors(RootCommand.environment(spec))
                ? Optional.of(spec.commandLine().getErr())
                : Optional.empty();
    }

    private SimulationSettings settings() {
        html.ifPresent(this::checkWritable);
        final String command = "./gossip sim" + grid.text() + " --seed " + seed + " --seeds " + seeds
                + (isOneCluster ? " --one-cluster" : "");
        return new SimulationSettings(grid.points(), seed, seeds, jobs, isOneCluster, command);
    }

    private SwarmRunner swarm() {
        for (final OptionSpec option : spec.commandLine().getParseResult().matchedOptions()) {
            if (!option.inherited() && !SWARM_OPTIONS.contains(option.longestName())) {
                throw new InvalidValueException("the swarm test draws its settings from the seed, option="
                        + option.longestName() + "; use only " + String.join(", ", SWARM_OPTIONS));
            }
        }
        return new SwarmRunner(grid.swarm(), seed, seeds, jobs);
    }

    /** Reports an invalid value as wrong usage. */
    private <T> T checked(final Supplier<T> options) {
        try {
            return options.get();
        } catch (final InvalidValueException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage(), e);
        }
    }

    /** Now, and not after hours of simulation. */
    private void checkWritable(final Path file) {
        final Path folder = file.toAbsolutePath().getParent();
        if (folder == null || Files.isDirectory(file) || !Files.isWritable(Files.exists(file) ? file : folder)) {
            throw new ParameterException(spec.commandLine(), "cannot be written, html='" + file + "'");
        }
    }
}
