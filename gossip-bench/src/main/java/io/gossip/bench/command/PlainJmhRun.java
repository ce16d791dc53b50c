package io.gossip.bench.command;

import io.gossip.bench.report.FixedLoop;
import io.gossip.bench.report.Machine;
import io.gossip.bench.report.Report;
import io.gossip.bench.report.Rows;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.Options;

/** One JMH run with the user's options. No baseline or profiler is added, and the profile only supplies what the user left out. */
final class PlainJmhRun {
    private final Profile profile;
    private final Options given;

    PlainJmhRun(final Profile profile, final Options given) {
        this.profile = profile;
        this.given = given;
    }

    /** Runs the benchmarks. JMH prints its usual output and writes the files that the options name. */
    Collection<RunResult> run() throws RunnerException {
        return new Runner(options()).run();
    }

    /** Runs the benchmarks and describes the JVM and iterations that JMH actually used. */
    Report runWithReport() throws RunnerException {
        final Instant begin = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        Machine machine = Machine.now(List.of());
        final FixedLoop before = FixedLoop.measure();
        final Collection<RunResult> results = run();
        String iterations = "no benchmark finished";
        if (!results.isEmpty()) {
            final BenchmarkParams used = results.iterator().next().getParams();
            machine = machine.withJvm(used.getVmName() + " " + used.getVmVersion(), List.copyOf(used.getJvmArgs()));
            iterations = "JMH options: -f " + used.getForks()
                    + " -wi " + used.getWarmup().getCount()
                    + " -w '" + used.getWarmup().getTime()
                    + "' -i " + used.getMeasurement().getCount()
                    + " -r '" + used.getMeasurement().getTime() + "'";
        }
        return new Report(
                begin.toString(), iterations, machine, before.faultUntil(FixedLoop.measure()), null, Rows.of(results));
    }

    /** {@return the user's options, completed with the profile's} */
    Options options() {
        final ChainedOptionsBuilder options = profile.complete(given, ForkFlags.FOR_ALL);
        if (given.getJvmArgsAppend().hasValue()) {
            // This option replaces the value in a benchmark's annotation.
            final List<String> appended = new ArrayList<>(List.of(ForkFlags.FOR_AERON));
            appended.addAll(given.getJvmArgsAppend().get());
            options.jvmArgsAppend(appended.toArray(String[]::new));
        }
        return options.build();
    }
}
