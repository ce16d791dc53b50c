package io.gossip.bench.command;

import io.gossip.bench.report.Rows;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Collection;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.format.OutputFormat;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.VerboseMode;

/** Prints a line as each benchmark starts, and sends JMH's usual output to a log. */
final class ProgressFormat implements OutputFormat {
    private final PrintStream terminal;
    private final OutputFormat log;

    ProgressFormat(final PrintStream terminal, final PrintStream log) {
        this.terminal = terminal;
        this.log = OutputFormatFactory.createFormatInstance(log, VerboseMode.NORMAL);
    }

    @Override
    public void startBenchmark(final BenchmarkParams benchmark) {
        final String name = benchmark.getBenchmark();
        final int dot = name.lastIndexOf('.');
        terminal.print("Measuring " + Rows.subject(name.substring(0, dot)) + name.substring(dot));
        benchmark.getParamsKeys().forEach(key -> terminal.print(" " + key + "=" + benchmark.getParam(key)));
        terminal.println();
        log.startBenchmark(benchmark);
    }

    @Override
    public void iteration(final BenchmarkParams benchmark, final IterationParams params, final int number) {
        log.iteration(benchmark, params, number);
    }

    @Override
    public void iterationResult(
            final BenchmarkParams benchmark,
            final IterationParams params,
            final int number,
            final IterationResult result) {
        log.iterationResult(benchmark, params, number, result);
    }

    @Override
    public void endBenchmark(final BenchmarkResult result) {
        log.endBenchmark(result);
    }

    @Override
    public void startRun() {
        log.startRun();
    }

    @Override
    public void endRun(final Collection<RunResult> results) {
        log.endRun(results);
    }

    @Override
    public void print(final String text) {
        log.print(text);
    }

    @Override
    public void println(final String text) {
        log.println(text);
    }

    @Override
    public void verbosePrintln(final String text) {
        log.verbosePrintln(text);
    }

    @Override
    public void write(final int value) {
        log.write(value);
    }

    @Override
    public void write(final byte[] bytes) throws IOException {
        log.write(bytes);
    }

    @Override
    public void flush() {
        log.flush();
    }

    /** Leaves the log open, because JMH calls this after each of the runs that share it. */
    @Override
    public void close() {
        log.flush();
    }
}
