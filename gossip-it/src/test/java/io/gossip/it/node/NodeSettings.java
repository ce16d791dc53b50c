package io.gossip.it.node;

import io.gossip.GossipIntervals;
import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.MembershipMode;
import io.gossip.NodeAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * What a node is built with, and its form as arguments of a process.
 *
 * @param id the node
 * @param transport name of its transport
 * @param bind where it listens; port 0 for any
 * @param mode its membership mode
 * @param clusterId its cluster
 * @param gossipVersion its version
 * @param quorumTimeout how long a lost quorum is only suspected
 * @param durableDirectory where its values outlive the process; empty text for nowhere
 * @param toleratesPauses whether a silent peer stays UP for 30 s
 */
public record NodeSettings(
        String id,
        String transport,
        NodeAddress bind,
        MembershipMode mode,
        String clusterId,
        String gossipVersion,
        Duration quorumTimeout,
        String durableDirectory,
        boolean toleratesPauses) {

    /** Short enough to wait for, long enough to be seen. */
    private static final Duration QUORUM_TIMEOUT = Duration.ofSeconds(2);

    /** A start waits for the answers of its seeds; a busy machine takes more than the usual three seconds for them. */
    private static final Duration JOIN_TIME = Duration.ofSeconds(30);

    /** Instead of 6: a node that is alone waits for confirmations that nobody can give. */
    private static final int SUSPICION_BETA = 2;

    /** Amounts to 30 s. Unlike {@code toleratedPause}, this setting exists in every release. */
    private static final int TOLERANT_SUSPICION_ALPHA = 60;

    /** @return a node of an open cluster on any port of the loopback address */
    public static NodeSettings open(final String id, final String transport, final boolean toleratesPauses) {
        return new NodeSettings(
                id,
                transport,
                new NodeAddress("127.0.0.1", 0),
                MembershipMode.OPEN,
                "it",
                "v1",
                QUORUM_TIMEOUT,
                "",
                toleratesPauses);
    }

    /** @return the same, listening elsewhere */
    public NodeSettings withBind(final NodeAddress value) {
        return new NodeSettings(
                id, transport, value, mode, clusterId, gossipVersion, quorumTimeout, durableDirectory, toleratesPauses);
    }

    /** @return the same in another mode */
    public NodeSettings withMode(final MembershipMode value) {
        return new NodeSettings(
                id, transport, bind, value, clusterId, gossipVersion, quorumTimeout, durableDirectory, toleratesPauses);
    }

    /** @return the same in another cluster */
    public NodeSettings withClusterId(final String value) {
        return new NodeSettings(
                id, transport, bind, mode, value, gossipVersion, quorumTimeout, durableDirectory, toleratesPauses);
    }

    /** @return the same of another version */
    public NodeSettings withGossipVersion(final String value) {
        return new NodeSettings(
                id, transport, bind, mode, clusterId, value, quorumTimeout, durableDirectory, toleratesPauses);
    }

    /** @return the same, whose values outlive the process */
    public NodeSettings withDurableDirectory(final Path value) {
        return new NodeSettings(
                id, transport, bind, mode, clusterId, gossipVersion, quorumTimeout, value.toString(), toleratesPauses);
    }

    /** @return the arguments that {@link #parse} reads */
    List<String> toArguments() {
        return List.of(
                id,
                transport,
                bind.toString(),
                mode.name(),
                clusterId,
                gossipVersion,
                quorumTimeout.toString(),
                durableDirectory,
                Boolean.toString(toleratesPauses));
    }

    static NodeSettings parse(final String... arguments) {
        return new NodeSettings(
                arguments[0],
                arguments[1],
                NodeAddress.parse(arguments[2]),
                MembershipMode.valueOf(arguments[3]),
                arguments[4],
                arguments[5],
                Duration.parse(arguments[6]),
                arguments[7],
                Boolean.parseBoolean(arguments[8]));
    }

    /** @return the same for a node in this process */
    public GossiperBuilder toBuilder() {
        final GossipIntervals intervals =
                GossipIntervals.lan().withSuspicionBeta(SUSPICION_BETA).withQuorumTimeout(quorumTimeout);
        final GossiperBuilder builder = Gossiper.builder()
                .nodeId(id)
                .transport(transport)
                .bind(bind)
                .membershipMode(mode)
                .clusterId(clusterId)
                .gossipVersion(gossipVersion)
                .joinTime(JOIN_TIME)
                .intervals(toleratesPauses ? intervals.withSuspicionAlpha(TOLERANT_SUSPICION_ALPHA) : intervals);
        return durableDirectory.isEmpty() ? builder : builder.durableDirectory(Path.of(durableDirectory));
    }
}
