package io.gossip.bench.ping;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The command {@code bench nodes}, which compares the write latency of whole nodes over each transport. It runs {@link NodesProcess} in a
 * new JVM, because the launcher's own has neither the optimizing compiler nor Aeron's flag.
 */
@Command(
        name = "nodes",
        description =
                "Compares the transports under whole nodes in one process: the time from a write until all other nodes have it, requests per second, and garbage.",
        sortOptions = false,
        footer = {"", "Exit codes: 0 done, 1 a process failed, 2 wrong usage."})
final class NodesCommand implements Callable<Integer> {
    private static final int MAX_NODES = 64;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Print this help.")
    @SuppressWarnings("UnusedVariable") // Read by picocli.
    private boolean isHelp;

    @Option(names = "--nodes", paramLabel = "N", description = "The number of nodes, 2 to 64 (default: 2).")
    private int nodes = 2;

    @Option(names = "--rounds", paramLabel = "N", description = "How often each transport runs (default: 3).")
    private int rounds = 3;

    @Option(names = "--spin", description = "Use the idle strategy spin. Needs a free core for each node.")
    private boolean isSpinning;

    @Option(names = "--idle", description = "Also measure the CPU and the open files of the idle nodes.")
    private boolean isIdleMeasured;

    @Option(names = "--kill", description = "Also measure the time until all nodes show a killed process as DOWN.")
    private boolean isKillMeasured;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (nodes < 2 || nodes > MAX_NODES || rounds < 1) {
            System.err.println("bench: use 2 to " + MAX_NODES + " nodes and at least one round, nodes=" + nodes
                    + " rounds=" + rounds);
            return CommandLine.ExitCode.USAGE;
        }
        final List<String> command = JavaCommand.of(NodesProcess.FLAGS);
        command.add(NodesProcess.class.getName());
        command.addAll(new NodesProcess.Plan(nodes, rounds, isSpinning, isIdleMeasured, isKillMeasured).toArguments());
        final Process process = new ProcessBuilder(command).inheritIO().start();
        final Thread hook = new Thread(process::destroy);
        Runtime.getRuntime().addShutdownHook(hook);
        return process.waitFor() == 0 ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
    }
}
