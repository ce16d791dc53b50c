package io.gossip;

import io.gossip.spi.Arguments;
import java.time.Duration;

/**
 * All that is fixed for the lifetime of a node.
 *
 * @param nodeId who it is
 * @param clusterId nodes of another cluster are refused. <p>1 to 255 bytes of UTF-8
 * @param gossipVersion the version of your application's data. Nodes with a different version cannot join, so change it when the
 *     meaning of your values changes incompatibly. <p>1 to 255 bytes of UTF-8
 * @param membershipMode who decides which nodes are shown
 * @param expectedMembers OPEN only: the quorum is a majority of at least this many members. 0: a node that starts alone is in quorum. Too
 *     high: there is no quorum until enough nodes run
 * @param quorumProvider decides whether the quorum holds. <p>One of yours is called on the protocol thread and by those that ask for a view:
 *     it must be quick and must not throw. A start may name another type
 * @param clusterDomain failure domain of this node. <p>Until {@code updateSelfClusterDomain}, or an {@code updateCluster} that lists this
 *     node, says otherwise; at most 255 bytes of UTF-8
 * @param probation how long a peer stays SUSPECT_DOWN when its whole failure domain is unreachable. A longer time delays failover
 *     after a real loss, and a shorter one risks failover during a network outage. <p>1 ms to 365 days
 * @param intervals rhythm of the protocol
 * @param limits bounds of the store
 * @param retention how long the node keeps failed members and deleted keys
 * @param byteBudget base rate of datagrams in bytes a second. Under load the rate rises up to {@link GossiperBuilder#maxByteBudget}, and on
 *     an overloaded link it can drop to a quarter of the base rate. Probes are never delayed. Bulk transfers are limited to four times this
 *     rate, but only if one of the two budgets is set explicitly. <p>4,096 to 2^30. Some 500 are needed for each write of 100 bytes a second
 *     in the whole cluster
 * @param immediateSends whether a fresh write leaves at once, and not with the next tick
 */
public record NodeConfig(
        NodeId nodeId,
        String clusterId,
        String gossipVersion,
        MembershipMode membershipMode,
        int expectedMembers,
        QuorumProvider quorumProvider,
        String clusterDomain,
        Duration probation,
        GossipIntervals intervals,
        StoreLimits limits,
        Retention retention,
        long byteBudget,
        boolean immediateSends)
        implements PlainData {

    /** Bytes a second of the reliable lane for one of the best-effort lane: states that are copied as a whole go there. */
    public static final int RELIABLE_SHARE = 4;

    /** Longest cluster id and gossip version in bytes of UTF-8. */
    public static final int MAX_NAME_LENGTH = 255;

    private static final Duration MIN_PROBATION = Duration.ofMillis(1);
    private static final Duration MAX_PROBATION = Duration.ofDays(365);
    private static final int MAX_EXPECTED_MEMBERS = 1_000_000;
    static final long MIN_BYTE_BUDGET = 4_096;
    static final long MAX_BYTE_BUDGET = 1L << 30;

    /** @throws InvalidValueException when a component is null or out of range */
    public NodeConfig {
        Arguments.notNull(nodeId, "nodeId");
        Checks.utf8(clusterId, MAX_NAME_LENGTH, "clusterId");
        Checks.utf8(gossipVersion, MAX_NAME_LENGTH, "gossipVersion");
        Arguments.notNull(membershipMode, "membershipMode");
        Arguments.inRange(expectedMembers, 0, MAX_EXPECTED_MEMBERS, "expectedMembers");
        Arguments.notNull(quorumProvider, "quorumProvider");
        Checks.utf8OrEmpty(clusterDomain, NodeUpdate.MAX_DOMAIN_LENGTH, "clusterDomain");
        Arguments.inRange(probation, MIN_PROBATION, MAX_PROBATION, "probation");
        Arguments.notNull(intervals, "intervals");
        Arguments.notNull(limits, "limits");
        Arguments.notNull(retention, "retention");
        Arguments.inRange(byteBudget, MIN_BYTE_BUDGET, MAX_BYTE_BUDGET, "byteBudget");
    }

    /**
     * {@return a builder with defaults: cluster "default", version "v1", MANAGED, majority, LAN intervals, 64,000 bytes a second}
     *
     * @param nodeId who the node is
     */
    public static Builder builder(final NodeId nodeId) {
        return new Builder(nodeId);
    }

    /** Collects the components, each checked at once. One thread. */
    public static final class Builder {
        private NodeId nodeId;
        private String clusterId = "default";
        private String gossipVersion = "v1";
        private MembershipMode membershipMode = MembershipMode.MANAGED;
        private int expectedMembers;
        private QuorumProvider quorumProvider = QuorumProvider.majority();
        private String clusterDomain = "";
        private Duration probation = Duration.ofMinutes(1);
        private GossipIntervals intervals = GossipIntervals.lan();
        private StoreLimits limits = StoreLimits.defaults();
        private Retention retention = Retention.defaults();
        private long byteBudget = 64_000;
        private boolean immediateSends = true;

        /** For one that gets its id later. */
        Builder() {}

        private Builder(final NodeId nodeId) {
            nodeId(nodeId);
        }

        /**
         * Sets {@link NodeConfig#nodeId}.
         *
         * @throws InvalidValueException when it is null
         */
        public Builder nodeId(final NodeId value) {
            nodeId = Arguments.notNull(value, "nodeId");
            return this;
        }

        /**
         * Sets {@link NodeConfig#clusterId}.
         *
         * @throws InvalidValueException when it is no valid name
         */
        public Builder clusterId(final String value) {
            Checks.utf8(value, MAX_NAME_LENGTH, "clusterId");
            clusterId = value;
            return this;
        }

        /**
         * Sets {@link NodeConfig#gossipVersion}.
         *
         * @throws InvalidValueException when it is no valid name
         */
        public Builder gossipVersion(final String value) {
            Checks.utf8(value, MAX_NAME_LENGTH, "gossipVersion");
            gossipVersion = value;
            return this;
        }

        /**
         * Sets {@link NodeConfig#membershipMode}.
         *
         * @throws InvalidValueException when it is null
         */
        public Builder membershipMode(final MembershipMode value) {
            Arguments.notNull(value, "membershipMode");
            membershipMode = value;
            return this;
        }

        /**
         * Sets {@link NodeConfig#expectedMembers}.
         *
         * @throws InvalidValueException when it is out of range
         */
        public Builder expectedMembers(final int value) {
            Arguments.inRange(value, 0, MAX_EXPECTED_MEMBERS, "expectedMembers");
            expectedMembers = value;
            return this;
        }

        /**
         * Sets {@link NodeConfig#quorumProvider}.
         *
         * @throws InvalidValueException when it is null
         */
        public Builder quorumProvider(final QuorumProvider value) {
            Arguments.notNull(value, "quorumProvider");
            quorumProvider = value;
            return this;
        }

        /**
         * Sets {@link NodeConfig#clusterDomain}.
         *
         * @throws InvalidValueException when it is null, over-long or holds control characters
         */
        public Builder clusterDomain(final String value) {
            clusterDomain = Checks.utf8OrEmpty(value, NodeUpdate.MAX_DOMAIN_LENGTH, "clusterDomain");
            return this;
        }

        /**
         * Sets {@link NodeConfig#probation}.
         *
         * @throws InvalidValueException when it is null or out of range
         */
        public Builder probation(final Duration value) {
            Arguments.inRange(value, MIN_PROBATION, MAX_PROBATION, "probation");
            probation = value;
            return this;
        }

        /**
         * Sets {@link NodeConfig#intervals}.
         *
         * @throws InvalidValueException when it is null
         */
        public Builder intervals(final GossipIntervals value) {
            Arguments.notNull(value, "intervals");
            intervals = value;
            return this;
        }

        /**
         * Sets {@link NodeConfig#limits}.
         *
         * @throws InvalidValueException when it is null
         */
        public Builder limits(final StoreLimits value) {
            Arguments.notNull(value, "limits");
            limits = value;
            return this;
        }

        /**
         * Sets {@link NodeConfig#retention}.
         *
         * @throws InvalidValueException when it is null
         */
        public Builder retention(final Retention value) {
            Arguments.notNull(value, "retention");
            retention = value;
            return this;
        }

        /**
         * Sets {@link NodeConfig#byteBudget}.
         *
         * @throws InvalidValueException when it is out of range
         */
        public Builder byteBudget(final long value) {
            Arguments.inRange(value, MIN_BYTE_BUDGET, MAX_BYTE_BUDGET, "byteBudget");
            byteBudget = value;
            return this;
        }

        /** Whether a fresh write leaves at once, and not with the next tick. */
        public Builder immediateSends(final boolean value) {
            immediateSends = value;
            return this;
        }

        /** {@return the configuration; the builder may be used on} */
        public NodeConfig build() {
            return new NodeConfig(
                    nodeId,
                    clusterId,
                    gossipVersion,
                    membershipMode,
                    expectedMembers,
                    quorumProvider,
                    clusterDomain,
                    probation,
                    intervals,
                    limits,
                    retention,
                    byteBudget,
                    immediateSends);
        }
    }
}
