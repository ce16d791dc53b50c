package io.gossip.cli.command;

import io.gossip.InvalidValueException;
import io.gossip.cli.agent.Preset;
import io.gossip.cli.report.Numbers;
import io.gossip.cli.simulation.Point;
import io.gossip.cli.simulation.SwarmRunner;
import io.gossip.sim.experiment.Layout;
import io.gossip.sim.experiment.Scenario;
import io.gossip.sim.network.Bandwidth;
import io.gossip.sim.scenario.Scenarios;
import io.gossip.sim.scenario.SustainedWrites;
import io.gossip.sim.swarm.Swarm;
import io.gossip.spi.Arguments;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** What is simulated. Where an option has several values, each is combined with each of the others. */
final class GridOptions {
    private static final Duration ROUND_TRIP = Duration.ofMillis(80);
    private static final int MAX_NODES = 50_000;

    @CommandLine.Spec(CommandLine.Spec.Target.MIXEE)
    private CommandLine.Model.CommandSpec command;

    @Option(
            names = "--scenario",
            paramLabel = "NAME",
            split = ",",
            defaultValue = "write,crash",
            description =
                    "The scenarios to run, from the list below. Default: ${DEFAULT-VALUE}, or sustained with --rate.")
    private List<String> scenarios;

    @Option(
            names = "--rate",
            paramLabel = "COUNT",
            split = ",",
            description = "Writes per second in the whole cluster, for the scenario sustained. Default: 100.")
    private List<Integer> rates;

    @Option(
            names = "--value-length",
            paramLabel = "BYTES",
            description = "The length of each value, for the scenario sustained. Default: 64.")
    private Optional<Integer> valueLength;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            split = ",",
            defaultValue = "100",
            description = "Size of the cluster, 2 to 50000. Default: ${DEFAULT-VALUE}; the swarm test draws 2 to 12.")
    private List<Integer> nodes;

    @Option(
            names = "--loss",
            paramLabel = "SHARE",
            split = ",",
            defaultValue = "0",
            description = "The fraction of packets that is lost, 0 to 1. Default: ${DEFAULT-VALUE}.")
    private List<Double> losses;

    @Option(
            names = "--preset",
            paramLabel = "NAME",
            split = ",",
            defaultValue = "lan",
            description =
                    "The protocol intervals: lan, wan (with latencies of 20 to 80 ms instead of 0.1 to 1 ms), local or "
                            + "reference. Default: ${DEFAULT-VALUE}.")
    private List<Preset> presets;

    @Option(
            names = "--immediate-sends",
            arity = "1",
            paramLabel = "on|off",
            split = ",",
            converter = OnOff.class,
            defaultValue = "on",
            description = "Whether a write is sent immediately instead of at the next tick. Default: ${DEFAULT-VALUE}.")
    private List<Boolean> immediateSends;

    @Option(
            names = "--affected",
            paramLabel = "N",
            description = "The number of nodes that the scenario affects. Default: the scenario's.")
    private Optional<Integer> affected;

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            converter = TimeSpan.class,
            description = "The duration in virtual time, such as 500ms, 60s, 10m or 2h. Default: the scenario's.")
    private Optional<Duration> duration;

    @Option(
            names = "--regions",
            paramLabel = "COUNT",
            defaultValue = "1",
            description =
                    "The number of equally large regions. Node ids begin with the region, as in r0/n0. Default: ${DEFAULT-VALUE}.")
    private int regions;

    @Option(
            names = "--round-trip",
            paramLabel = "TIME",
            converter = TimeSpan.class,
            description = "The round-trip time between regions; jitter adds up to a fifth. Default: 80ms.")
    private Optional<Duration> roundTrip;

    @Option(
            names = "--bandwidth",
            paramLabel = "KBIT",
            description = "The bandwidth of the last region's link in each direction, in kbit/s. Default: unlimited.")
    private Optional<Integer> bandwidth;

    @Option(
            names = "--queue",
            paramLabel = "TIME",
            converter = TimeSpan.class,
            description = "The longest queueing delay on that link, beyond which packets are dropped. Default: 500ms.")
    private Optional<Duration> queue;

    @Option(names = "--aged", description = "Give the swarm test's clusters a past of rollouts, kills and outages.")
    private boolean isAged;

    @Option(
            names = "--deployed",
            description = "Let the swarm test draw any timers, few quorum members and several sites.")
    private boolean isDeployed;

    /** Returns whether the swarm test is selected, which cannot be combined with other scenarios. */
    boolean isSwarm() {
        if (scenarios.size() > 1 && scenarios.contains(SwarmRunner.SCENARIO)) {
            throw new InvalidValueException(
                    "the swarm test runs alone, scenario=" + String.join(",", scenarios) + "; use a separate command");
        }
        if ((isAged || isDeployed) && !scenarios.contains(SwarmRunner.SCENARIO)) {
            throw new InvalidValueException((isAged ? "--aged" : "--deployed") + " requires --scenario swarm, scenario="
                    + String.join(",", scenarios));
        }
        return scenarios.contains(SwarmRunner.SCENARIO);
    }

    /** Returns the swarm test, with the size that {@code --nodes} gives or else the one that each seed draws. */
    Swarm swarm() {
        final Swarm basis = isAged ? Swarm.standard().aged() : Swarm.standard();
        final Swarm swarm = isDeployed ? basis.deployed() : basis;
        if (!command.commandLine().getParseResult().hasMatchedOption("--nodes")) {
            return swarm;
        }
        if (nodes.size() != 1) {
            throw new InvalidValueException("the swarm test takes one size, nodes=" + joined(nodes, String::valueOf)
                    + "; use a separate command for each");
        }
        Arguments.inRange(nodes.get(0), 2, MAX_NODES, "nodes");
        return swarm.withNodes(nodes.get(0));
    }

    private Layout layout() {
        if (regions == 1 && (roundTrip.isPresent() || bandwidth.isPresent())) {
            throw new InvalidValueException("--round-trip and --bandwidth require several regions, regions=1");
        }
        if (queue.isPresent() && bandwidth.isEmpty()) {
            throw new InvalidValueException("--queue requires --bandwidth");
        }
        final Bandwidth link = bandwidth.map(Bandwidth::ofKilobits).orElse(Bandwidth.UNLIMITED);
        return regions == 1
                ? Layout.ONE_REGION
                : new Layout(
                        regions,
                        roundTrip.orElse(ROUND_TRIP),
                        queue.map(link::withQueue).orElse(link));
    }

    /** @return all combinations, in the order of the options */
    List<Point> points() {
        final Layout layout = layout();
        final List<Point> points = new ArrayList<>();
        for (final Scenario scenario : scenarios()) {
            for (final Preset preset : presets) {
                for (final int count : nodes) {
                    for (final boolean isImmediate : immediateSends) {
                        for (final double loss : losses) {
                            points.add(
                                    new Point(scenario, count, layout, loss, preset, isImmediate, affected, duration));
                        }
                    }
                }
            }
        }
        return points;
    }

    /** @return what was asked for, once for each rate where there is one */
    private List<Scenario> scenarios() {
        final boolean isSustained = rates != null || valueLength.isPresent();
        final boolean isAskedFor = command.commandLine().getParseResult().hasMatchedOption("--scenario");
        final List<Scenario> wanted = (isSustained && !isAskedFor ? List.of("sustained") : scenarios)
                .stream().map(Scenarios::named).toList();
        if (isSustained && wanted.stream().noneMatch(SustainedWrites.class::isInstance)) {
            throw new InvalidValueException("--rate and --value-length are for the scenario sustained, scenario="
                    + joined(wanted, Scenario::name));
        }
        return wanted.stream().flatMap(this::atEachRate).toList();
    }

    private Stream<Scenario> atEachRate(final Scenario scenario) {
        return scenario instanceof SustainedWrites usual
                ? (rates == null ? List.of(usual.rate()) : rates)
                        .stream().map(rate -> new SustainedWrites(rate, valueLength.orElse(usual.valueLength())))
                : Stream.of(scenario);
    }

    /** @return the options as they would be typed, those left out included where another version might have others */
    String text() {
        return " --scenario "
                + scenarios().stream().map(Scenario::name).distinct().collect(Collectors.joining(","))
                + (rates == null ? "" : " --rate " + joined(rates, String::valueOf))
                + valueLength.map(length -> " --value-length " + length).orElse("")
                + " --nodes " + joined(nodes, String::valueOf)
                + (regions == 1 ? "" : " --regions " + regions)
                + roundTrip.map(time -> " --round-trip " + TimeSpan.text(time)).orElse("")
                + bandwidth.map(kilobits -> " --bandwidth " + kilobits).orElse("")
                + queue.map(time -> " --queue " + TimeSpan.text(time)).orElse("")
                + " --loss " + joined(losses, Numbers::exact)
                + " --preset " + joined(presets, Preset::toString)
                + " --immediate-sends " + joined(immediateSends, OnOff::text)
                + affected.map(count -> " --affected " + count).orElse("")
                + duration.map(time -> " --duration " + TimeSpan.text(time)).orElse("");
    }

    private static <T> String joined(final Collection<T> values, final Function<T, String> text) {
        return values.stream().map(text).collect(Collectors.joining(","));
    }
}
