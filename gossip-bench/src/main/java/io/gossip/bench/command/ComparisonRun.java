package io.gossip.bench.command;

import io.gossip.bench.report.FixedLoop;
import io.gossip.bench.report.Footprint;
import io.gossip.bench.report.Machine;
import io.gossip.bench.report.Report;
import io.gossip.bench.report.Row;
import io.gossip.bench.report.Rows;
import io.gossip.bench.report.Terminal;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.Options;

/** Runs benchmarks together with their baselines, checks that the garbage-free ones do not allocate, and reports. */
final class ComparisonRun {
    private static final int FOOTPRINT_OWNERS = 8_192;

    private final Profile profile;
    private final List<Pattern> includes;
    private final List<String> flags = ForkFlags.FOR_ALL;

    /** An empty list of includes selects all benchmarks. */
    ComparisonRun(final Profile profile, final List<Pattern> includes) {
        this.profile = profile;
        this.includes = includes;
    }

    /**
     * Measures, prints the report and writes it to a directory.
     *
     * @param isTerminal whether to print only the progress, and to keep JMH's output in a file of that directory
     * @return false if a benchmark that must be garbage-free allocated
     */
    boolean run(final Path out, final boolean isTerminal) throws IOException, RunnerException {
        final Report report = isTerminal ? measureWithLog(out.resolve("jmh.log")) : measure(Runner::new);
        report.write(out);
        System.out.println();
        System.out.println(Terminal.display(report.toMarkdown()));
        System.out.println("Written to " + out);
        for (final Row row : report.broken()) {
            System.err.println("bench: a garbage-free benchmark allocates, benchmark=" + row.name()
                    + " bytesPerOperation=" + row.bytesPerOperation());
        }
        return report.broken().isEmpty();
    }

    private Report measureWithLog(final Path file) throws IOException, RunnerException {
        try (PrintStream log = new PrintStream(file.toFile(), StandardCharsets.UTF_8)) {
            System.out.println("JMH's log is in " + file);
            return measure(options -> new Runner(options, new ProgressFormat(System.out, log)));
        }
    }

    private Report measure(final Function<Options, Runner> runner) throws RunnerException {
        final Instant begin = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        final Machine machine = Machine.now(flags);
        final FixedLoop before = FixedLoop.measure();
        final Footprint footprint = includes.isEmpty() ? Footprint.measure(FOOTPRINT_OWNERS) : null;
        final List<RunResult> results = new ArrayList<>();
        for (final Options pass :
                profile.passes(includes.isEmpty() ? null : Selection.withBaselines(includes), flags)) {
            results.addAll(runner.apply(pass).run());
        }
        repeatAllocating(results, runner);
        return new Report(
                begin.toString(),
                profile.words(),
                machine,
                before.faultUntil(FixedLoop.measure()),
                footprint,
                Rows.of(results));
    }

    /** A busy JIT compiler can cause allocations that are charged to the benchmark, but rarely in two runs. */
    private void repeatAllocating(final List<RunResult> results, final Function<Options, Runner> runner)
            throws RunnerException {
        for (int i = 0; i < results.size(); i++) {
            final RunResult result = results.get(i);
            if (Rows.of(List.of(result)).stream()
                    .anyMatch(row -> row.gate() == Row.Gate.BROKEN || row.gate() == Row.Gate.UNKNOWN)) {
                results.set(
                        i,
                        runner.apply(profile.again(result.getParams(), flags)).runSingle());
            }
        }
    }
}
