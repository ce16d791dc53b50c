package io.gossip.cli.command;

import io.gossip.core.shell.counters.CountersReading;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Prints how an agent does, without asking it. */
@Command(
        name = "stat",
        description = "Print status, quorum, problems and counters of an agent, also of one that hangs or was killed.")
final class StatCommand implements Callable<Integer> {
    @Mixin
    private AgentChoice choice;

    @Option(
            names = "--watch",
            arity = "0..1",
            paramLabel = "SECONDS",
            defaultValue = "0",
            fallbackValue = "1",
            description =
                    "Repeat at this interval in seconds (default 1), with the rates of the counters, until the agent exits.")
    private int watchS;

    @Override
    public Integer call() throws InterruptedException {
        if (watchS < 0) {
            throw new ParameterException(choice.command(), "must be at least 1 second, watch=" + watchS);
        }
        final CountersReading first = choice.counters();
        StatReport report = StatReport.of(first, System.currentTimeMillis());
        print(report);
        while (watchS > 0 && report.state() != StatReport.State.DEAD) {
            TimeUnit.SECONDS.sleep(watchS);
            final Optional<CountersReading> next = choice.countersOf(first.node());
            if (next.isEmpty()) {
                return 0;
            }
            report = report.next(next.get(), System.currentTimeMillis());
            print(report);
        }
        return 0;
    }

    private void print(final StatReport report) {
        choice.printTable(
                report::toJson,
                columns -> report.toTable(columns == Integer.MAX_VALUE).fitting(columns) + (watchS > 0 ? "\n" : ""));
    }
}
