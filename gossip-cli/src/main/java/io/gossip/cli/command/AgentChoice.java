package io.gossip.cli.command;

import io.gossip.NodeId;
import io.gossip.cli.control.AgentFinder;
import io.gossip.cli.control.CountersFinder;
import io.gossip.cli.query.AgentProxy;
import io.gossip.core.monitoring.export.Json;
import io.gossip.core.shell.counters.CountersReading;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** What all commands have in common that talk to a running agent: which one, and how its answer is printed. */
final class AgentChoice {
    @CommandLine.Spec(CommandLine.Spec.Target.MIXEE)
    private CommandLine.Model.CommandSpec spec;

    @Option(
            names = "--agent",
            paramLabel = "ID",
            description = "The agent on this machine to use; required if several are running.")
    private Optional<NodeId> agent;

    @Option(names = "--json", description = "Print one JSON object instead of text.")
    private boolean isJson;

    /**
     * @return the agent chosen, or the only one
     * @throws io.gossip.cli.control.ControlException when there is none, or several and no choice
     */
    AgentProxy agent() {
        return new AgentProxy(new AgentFinder(RootCommand.directories(spec).forCommand())
                .find(agent)
                .socket());
    }

    /**
     * @return what the agent chosen has counted, or the only one; it is not asked
     * @throws io.gossip.cli.control.ControlException when there is none, or several and no choice
     */
    CountersReading counters() {
        return new CountersFinder(RootCommand.directories(spec).forCommand()).read(agent);
    }

    /** @return the same of one agent, later; empty once it has left */
    Optional<CountersReading> countersOf(final NodeId node) {
        return new CountersFinder(RootCommand.directories(spec).forCommand()).find(node);
    }

    /** Prints a line of JSON, or text that ends its lines itself. */
    void print(final Supplier<Json> json, final Supplier<String> text) {
        printTable(json, columns -> text.get());
    }

    /** Prints a line of JSON, or text for lines of a width: {@link RootCommand#columns}. */
    void printTable(final Supplier<Json> json, final IntFunction<String> text) {
        final PrintWriter out = spec.commandLine().getOut();
        out.print(isJson ? json.get() + "\n" : text.apply(RootCommand.columns(spec)));
        out.flush();
    }

    /** @return whether anybody reads what is printed; standard output keeps its errors to itself, whoever writes to it */
    boolean isRead() {
        return !spec.commandLine().getOut().checkError() && !System.out.checkError();
    }

    /** @return whether objects are printed, and no text */
    boolean isJson() {
        return isJson;
    }

    /** @return the command these options are part of, for errors of usage */
    CommandLine command() {
        return spec.commandLine();
    }
}
