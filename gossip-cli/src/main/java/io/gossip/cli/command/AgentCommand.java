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
            description = "Its id, unique in the cluster, the same after a restart. Default: the host name.")
    private Optional<NodeId> node;

    @Option(
            names = "--bind",
            paramLabel = "HOST:PORT",
            defaultValue = "127.0.0.1:0",
            description = "Where to listen; port 0 is any free one. Default: ${DEFAULT-VALUE}.")
    private NodeAddress bind;

    @Option(
            names = "--advertise",
            paramLabel = "HOST:PORT",
            description = "The address that others are given instead. Needed with 0.0.0.0 and nobody to join.")
    private Optional<NodeAddress> advertise;

    @Option(
            names = "--join",
            arity = "1..*",
            paramLabel = "SEED",
            description = "Members to join through, tried again until they answer: HOST:PORT, or with --expect also"
                    + " dnssrv+NAME or file:PATH.")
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
            description = "Id of its cluster; nodes of others are refused. Default: ${DEFAULT-VALUE}.")
    private String clusterId;

    @Option(
            names = "--preset",
            paramLabel = "NAME",
            defaultValue = "lan",
            description = "Its rhythm: lan, wan, local or reference. Default: ${DEFAULT-VALUE}.")
    private Preset preset;

    @Mixin
    private TransportOptions transport;

    @Option(
            names = "--keys",
            paramLabel = "FILE",
            description = "Key file, as keygen makes it, the same for all nodes; read again every 10 s.")
    private Optional<Path> keyFile;

    @Option(
            names = "--durable-directory",
            paramLabel = "DIR",
            description = "Keep this agent's values and known peers there, and load them after a restart.")
    private Optional<Path> durableDirectory;

    @Option(
            names = "--on-event",
            paramLabel = "COMMAND",
            description = "Run by sh for each event that a member publishes. The value is standard input; MESSAGE_FROM,"
                    + " MESSAGE_TOPIC, MESSAGE_NUMBER and MESSAGE_MISSED say the rest.")
    private Optional<String> onEvent;

    @Option(
            names = "--answer",
            paramLabel = "TOPIC=COMMAND",
            description =
                    "Run by sh for each question on that topic. Standard output is the answer; any exit code but 0"
                            + " refuses.")
    private Map<String, String> answers = new TreeMap<>();

    @Option(
            names = "--http",
            paramLabel = "[HOST:]PORT",
            description =
                    "Where to answer over HTTP: a page of the cluster, /live, /ready and /metrics. A port alone is"
                            + " open to this machine only.")
    private Optional<String> http;

    @Option(
            names = "--voters",
            split = ",",
            paramLabel = "ID",
            description =
                    "Confirm who has which duty, with these: three or five ids, this agent's among them, the same everywhere;"
                            + " shop-[0-2] stands for three.")
    private List<String> voters = new ArrayList<>();

    @Option(
            names = "--duty-time",
            paramLabel = "TIME",
            converter = TimeSpan.class,
            description = "How long a duty stays with a member that is silent, the same everywhere. Default: 3s.")
    private Optional<Duration> dutyTime;

    private final Map<String, String> values = new TreeMap<>();

    @Option(names = "--json", description = "Print one JSON object a line instead of phrases.")
    private boolean isJson;

    @Option(
            names = "--until-eof",
            description =
                    "Also leave when standard input closes, as it does when the program ends that started the agent.")
    private boolean isUntilEof;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "A first key and value of its own. Others see all of them from the start.")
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
                    "without --expect an agent that finds nobody takes itself for the whole cluster, join=" + sources);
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
