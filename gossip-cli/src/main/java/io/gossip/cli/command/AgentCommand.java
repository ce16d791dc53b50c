package io.gossip.cli.command;

import io.gossip.InvalidValueException;
import io.gossip.StoreKey;
import io.gossip.cli.agent.AgentSettings;
import io.gossip.cli.agent.Departure;
import io.gossip.cli.agent.HookSettings;
import io.gossip.cli.agent.NoticePrinter;
import io.gossip.cli.agent.QuietLog;
import io.gossip.cli.agent.RunningAgent;
import io.gossip.spi.file.SettingLog;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Runs one node in the foreground until it is told to leave. */
@Command(
        name = "agent",
        description = {
            "Run one node in the foreground and print what happens, until a signal (SIGINT, SIGTERM) or `gossip leave` "
                    + "makes it leave the cluster.",
            "Membership is open, unless --configured declares members: all nodes that join with the same cluster id are shown."
        })
final class AgentCommand implements Callable<Integer> {
    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec;

    @Mixin
    private NodeOptions node;

    @Option(
            names = "--on-event",
            paramLabel = "COMMAND",
            description =
                    "A shell command to run for each event. It gets the value on standard input, and the variables "
                            + "MESSAGE_FROM, MESSAGE_TOPIC, MESSAGE_NUMBER and MESSAGE_MISSED.")
    private Optional<String> onEvent;

    @Option(
            names = "--answer",
            paramLabel = "TOPIC=COMMAND",
            description =
                    "A shell command to run for each request on the topic. Its standard output is the answer; a non-zero "
                            + "exit code refuses the request.")
    private Map<String, String> answers = new TreeMap<>();

    private final Map<String, String> values = new TreeMap<>();

    @Option(names = "--json", description = "Print one JSON object per line instead of text.")
    private boolean isJson;

    @Option(
            names = "--until-eof",
            description = "Also leave when standard input closes, for example because the parent process exits.")
    private boolean isUntilEof;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "An initial key and value; can be repeated. Peers see them as soon as the agent joins.")
    void set(final Map<String, String> pairs) {
        pairs.forEach((key, value) -> {
            try {
                values.put(StoreKey.bytes(key).name(), value);
            } catch (final InvalidValueException e) {
                throw new ParameterException(spec.commandLine(), e.getMessage(), e);
            }
        });
    }

    @Override
    public Integer call() throws InterruptedException {
        QuietLog.install();
        final NoticePrinter printer =
                new NoticePrinter(System.out, isJson, !isJson && RootCommand.isTerminal(spec), Clock.systemUTC());
        try (RunningAgent agent = open(printer);
                Departure departure = Departure.onSignal(agent)) {
            if (isUntilEof) {
                departure.onEndOf(System.in);
            }
            agent.start();
            agent.awaitEnd();
            departure.end();
            return 0;
        }
    }

    /** Reports an invalid setting as wrong usage. The agent's log shows only errors, so warnings about settings are printed. */
    private RunningAgent open(final NoticePrinter printer) {
        final Consumer<String> warnings = warning -> RootCommand.printError(spec.commandLine(), warning);
        try {
            return SettingLog.redirect(warnings, () -> {
                final AgentSettings settings = node.settings(values, new HookSettings(onEvent, answers));
                return RunningAgent.open(settings, RootCommand.directories(spec).forAgent(), printer);
            });
        } catch (final InvalidValueException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage(), e);
        }
    }
}
