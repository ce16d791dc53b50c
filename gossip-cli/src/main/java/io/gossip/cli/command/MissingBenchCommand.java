package io.gossip.cli.command;

import io.gossip.cli.control.ControlException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Stands in the list of commands. The benchmarks are a program of their own, which the launcher of the checkout starts in its place. */
@Command(
        name = "bench",
        description = "Run the benchmarks and their baselines. ./gossip bench --help lists the options.")
final class MissingBenchCommand implements Callable<Integer> {
    @Parameters(paramLabel = "ARGUMENT", description = "Handed on to the benchmarks.")
    private List<String> arguments = List.of();

    @Override
    public Integer call() {
        throw new ControlException(
                "this file has no benchmarks, run ./gossip bench in a checkout, arguments=" + arguments);
    }
}
