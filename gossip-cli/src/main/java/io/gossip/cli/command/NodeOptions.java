package io.gossip.cli.command;

import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.InvalidValueException;
import io.gossip.MembershipMode;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.cli.agent.AgentSettings;
import io.gossip.cli.agent.DutySettings;
import io.gossip.cli.agent.HookSettings;
import io.gossip.cli.agent.Preset;
import io.gossip.spi.address.AddressText;
import io.gossip.spi.address.HostName;
import io.gossip.spi.address.SeedSchemes;
import io.gossip.spi.address.SeedText;
import io.gossip.spi.file.SettingLog;
import io.gossip.spi.file.SettingSources;
import io.gossip.spi.file.TimeText;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code gossip agent} that configure its node, and their precedence over the external settings. */
final class NodeOptions {
    @CommandLine.Spec(CommandLine.Spec.Target.MIXEE)
    private CommandLine.Model.CommandSpec spec;

    @Option(
            names = "--configured",
            description =
                    "Read the GOSSIP_* variables, the file that GOSSIP_CONFIG names and system properties, with the "
                            + "defaults of an embedded node, such as port 7946 on all addresses. Options override them.")
    private boolean isConfigured;

    @Option(
            names = "--id",
            paramLabel = "ID",
            description = "The node id, unique in the cluster and stable across restarts. Default: the host name.")
    private Optional<NodeId> node;

    @Option(
            names = "--bind",
            paramLabel = "HOST[:PORT]",
            defaultValue = "127.0.0.1:0",
            description =
                    "The address, interface (eth0) or network (10.0.0.0/8) to listen on. The default port is 7946, port 0 "
                            + "picks a free one, and :PORT means all addresses. Default: ${DEFAULT-VALUE}.")
    private String bind;

    @Option(
            names = "--advertise",
            paramLabel = "HOST[:PORT]",
            description =
                    "The address, interface or network at which peers reach this agent. Required with --bind 0.0.0.0 "
                            + "without --join.")
    private Optional<String> advertise;

    @Option(
            names = "--join",
            arity = "1..*",
            paramLabel = "SEED",
            description =
                    "Seeds to join through, separated by commas or spaces and retried until they answer: HOST[:PORT], a range "
                            + "such as shop-[0-2].gossip, or with --expect also dnssrv+NAME or file:PATH.")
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
            names = "--former-cluster",
            paramLabel = "ID",
            description = "Adopts a durable directory that was written under this cluster id.")
    private Optional<String> formerClusterId;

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

    /**
     * Combines the options with the external settings, if those are to be read.
     *
     * @throws InvalidValueException if a setting is invalid
     */
    AgentSettings settings(final Map<String, String> values, final HookSettings hooks) {
        final Map<String, String> environment = RootCommand.environment(spec);
        final Map<String, String> properties = SettingSources.systemProperties();
        final GossiperBuilder builder =
                Gossiper.builder().transport(transport.settings().name());
        Optional<NodeId> id = node;
        Duration leaveTimeout = AgentSettings.DEFAULT_LEAVE_TIMEOUT;
        if (isConfigured) {
            // With an id, the builder need not look up the host name.
            node.ifPresent(builder::nodeId);
            final Map<String, String> withFile = SettingSources.withFileText(environment, properties);
            builder.configured(environment, withFile);
            final SettingSources sources = new SettingSources(environment, withFile);
            id = node.or(() -> sources.value("gossip.node-id").map(NodeId::of));
            leaveTimeout =
                    sources.value("gossip.leave-timeout").map(TimeText::parse).orElse(leaveTimeout);
        } else {
            warnOfIgnored(environment, properties);
            builder.membershipMode(MembershipMode.OPEN);
        }
        applyTo(builder);
        return new AgentSettings(
                id.orElseGet(() -> NodeId.of(HostName.of(environment))),
                builder,
                applySeeds(builder),
                leaveTimeout,
                values,
                hooks,
                new DutySettings(voters, dutyTime));
    }

    /** Only the names are shown, because a value may be a key. The builder applies the members' domains in any case. */
    private static void warnOfIgnored(final Map<String, String> environment, final Map<String, String> properties) {
        final List<String> names = SettingSources.ofProcess(environment, properties).stream()
                .filter(entry -> !entry.value().isEmpty() && !entry.sets("gossip.member-domains"))
                .map(SettingSources.Entry::name)
                .toList();
        if (!names.isEmpty()) {
            SettingLog.log("the agent ignores these settings, ignored=" + names + ": add --configured to apply them");
        }
    }

    private void applyTo(final GossiperBuilder builder) {
        if (applies("--bind")) {
            builder.bind(bind);
        }
        if (applies("--cluster")) {
            builder.clusterId(clusterId);
        }
        if (applies("--expect")) {
            builder.expectedMembers(expectedMembers);
        }
        if (applies("--transport")) {
            builder.transport(transport.settings().name());
        }
        builder.intervals(preset.intervals());
        transport.settings().options().forEach(builder::transportOption);
        advertise.ifPresent(builder::advertise);
        keyFile.ifPresent(builder::keyFile);
        durableDirectory.ifPresent(builder::durableDirectory);
        formerClusterId.ifPresent(builder::formerClusterId);
        http.ifPresent(builder::http);
    }

    /** The default value of an option must not override an external setting. */
    private boolean applies(final String option) {
        return !isConfigured || spec.commandLine().getParseResult().hasMatchedOption(option);
    }

    /** Replaces the external seeds with those of {@code --join} that have a scheme, and returns those that are addresses. */
    private List<NodeAddress> applySeeds(final GossiperBuilder builder) {
        final List<NodeAddress> addresses = new ArrayList<>();
        final List<String> sources = new ArrayList<>();
        final Set<String> schemes = SeedSchemes.providers().keySet();
        for (final String list : join) {
            for (final String seed : SeedSchemes.split(list, schemes)) {
                if (SeedSchemes.schemeOrNull(seed, schemes) != null || !tryAddAddresses(seed, addresses)) {
                    sources.add(seed);
                }
            }
        }
        if (!join.isEmpty()) {
            builder.seeds(sources.toArray(String[]::new));
        }
        // With external settings, declared members may replace --expect. The builder checks that.
        if (!sources.isEmpty() && expectedMembers == 0 && !isConfigured) {
            throw new InvalidValueException(
                    "these seeds require --expect, because an agent that finds no peer would form a cluster of its own, join="
                            + sources);
        }
        return addresses;
    }

    /** Returns false if the seed is malformed. The builder then reports it, and lists the known schemes. */
    private static boolean tryAddAddresses(final String seed, final List<NodeAddress> addresses) {
        try {
            addresses.addAll(SeedText.addresses(seed));
        } catch (final InvalidValueException e) {
            return false;
        }
        final String reason = AddressText.warningOrNull(seed);
        if (reason != null) {
            SettingLog.warn("seed", seed, reason);
        }
        return true;
    }
}
