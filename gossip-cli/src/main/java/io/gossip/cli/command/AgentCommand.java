package io.gossip.cli.command;

import io.gossip.InvalidValueException;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.cli.agent.AgentSettings;
import io.gossip.cli.agent.Departure;
import io.gossip.cli.agent.DutySettings;
import io.gossip.cli.agent.HookSettings;
import io.gossip.cli.agent.NoticePrinter;
import io.gossip.cli.agent.Preset;
import io.gossip.cli.agent.QuietLog;
import io.gossip.cli.agent.RunningAgent;
import io.gossip.cli.control.RunDirectory;
import io.gossip.spi.address.HostName;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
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
            "Membership is open: all nodes that join with the same cluster id are shown."
        })
final class AgentCommand implements Callable<Integer> {
    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec;

    @Option(
            names = "--id",
            paramLabel = "ID",
            description = "The node id, unique in the cluster and stable across restarts. Default: the host name.")
    private Optional<NodeId> node;

    @Option(
            names = "--bind",
            paramLabel = "HOST:PORT",
            defaultValue = "127.0.0.1:0",
            description = "The address to listen on; port 0 picks a free port. Default: ${DEFAULT-VALUE}.")
    private NodeAddress bind;

    @Option(
            names = "--advertise",
            paramLabel = "HOST:PORT",
            description =
                    "The address at which peers reach this agent. Required when binding to 0.0.0.0 without --join.")
    private Optional<NodeAddress> advertise;

    @Option(
            names = "--join",
            arity = "1..*",
            paramLabel = "SEED",
            description =
                    "Seeds to join through, retried until they answer: HOST:PORT, or with --expect also dnssrv+NAME or file:PATH.")
    private List<String> join = new ArrayList<>();

    @Option(
            names = "--expect",
            paramLabel = "N",
            defaultValue = "0",
            description = "The quorum is a majority of at least this many members. Default: ${DEFAULT-VALUE}.")
    private int expectedMembers;

    @Option(
            names = "--cluster",
            paramLabel = "ID",
            defaultValue = "default",
            description = "The cluster id; nodes with a different one are refused. Default: ${DEFAULT-VALUE}.")
    private String clusterId;

    @Option(
            names = "--preset",
            paramLabel = "NAME",
            defaultValue = "lan",
            description = "The protocol intervals: lan, wan, local or reference. Default: ${DEFAULT-VALUE}.")
    private Preset preset;

    @Mixin
    private TransportOptions transport;

    @Option(
            names = "--keys",
            paramLabel = "FILE",
            description = "A key file from keygen, the same on all nodes. It is reloaded every 10 s.")
    private Optional<Path> keyFile;

    @Option(
            names = "--durable-directory",
            paramLabel = "DIR",
            description = "The directory that keeps this agent's values and known peers across restarts.")
    private Optional<Path> durableDirectory;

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

    @Option(
            names = "--http",
            paramLabel = "[HOST:]PORT",
            description =
                    "The address for the status page, /live, /ready and /metrics. Without a host, only this machine can connect.")
    private Optional<String> http;

    @Option(
            names = "--voters",
            split = ",",
            paramLabel = "ID",
            description =
                    "The voters that grant leases: three or five ids including this agent's, the same on all nodes. "
                            + "shop-[0-2] expands to three ids.")
    private List<String> voters = new ArrayList<>();

    @Option(
            names = "--duty-time",
            paramLabel = "TIME",
            converter = TimeSpan.class,
            description = "The lease duration, such as 10s or PT10S, the same on all nodes. Default: 3s.")
    private Optional<Duration> dutyTime;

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
        final NoticePrinter printer = new NoticePrinter(System.out, isJson, Clock.systemUTC());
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

    /** What is no address may have a scheme. */
    private boolean tryAddAddress(final String seed, final List<NodeAddress> addresses) {
        try {
            return addresses.add(NodeAddress.parse(seed));
        } catch (final InvalidValueException e) {
            if (seed.indexOf(':') < 0 && seed.indexOf('+') < 0) {
                throw new ParameterException(spec.commandLine(), e.getMessage(), e);
            }
            return false;
        }
    }

    /** What is out of its range here was typed so. */
    private RunningAgent open(final NoticePrinter printer) {
        final List<NodeAddress> addresses = new ArrayList<>();
        final List<String> sources = new ArrayList<>();
        for (final String seed : join) {
            if (!tryAddAddress(seed, addresses)) {
                sources.add(seed);
            }
        }
        if (!sources.isEmpty() && expectedMembers == 0) {
            throw new ParameterException(
                    spec.commandLine(),
                    "these seeds require --expect, because an agent that finds no peer would form a cluster of its own, join="
                            + sources);
        }
        final RunDirectory directory = RootCommand.directories(spec).forAgent();
        try {
            final AgentSettings settings = new AgentSettings(
                    node.orElseGet(() -> NodeId.of(HostName.of(System.getenv()))),
                    clusterId,
                    bind,
                    advertise,
                    addresses,
                    sources,
                    expectedMembers,
                    preset,
                    transport.settings(),
                    keyFile,
                    durableDirectory,
                    http,
                    values,
                    new HookSettings(onEvent, answers),
                    new DutySettings(voters, dutyTime));
            return RunningAgent.open(settings, directory, printer);
        } catch (final InvalidValueException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage(), e);
        }
    }
}
