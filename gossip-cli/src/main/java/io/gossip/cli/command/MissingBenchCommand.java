package io.gossip.cli.command;

import io.gossip.cli.control.ControlException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** A placeholder that lists {@code bench} in the help. In a checkout, the launcher starts the separate benchmark program instead. */
@Command(
        name = "bench",
        description = "Run the benchmarks and their baselines. ./gossip bench --help lists the options.")
final class MissingBenchCommand implements Callable<Integer> {
    @Parameters(paramLabel = "ARGUMENT", description = "Passed to the benchmarks.")
    private List<String> arguments = List.of();

    @Override
    public Integer call() {
        throw new ControlException(
                "this jar has no benchmarks, run ./gossip bench in a checkout, arguments=" + arguments);
    }
}
