package io.gossip.memberlist;

import io.gossip.GossipIntervals;
import io.gossip.InvalidValueException;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.QuorumProvider;
import io.gossip.StoreLimits;
import io.gossip.memberlist.swim.SwimSettings;
import io.gossip.memberlist.wire.Bytes;
import io.gossip.memberlist.wire.SwimEnvelope;
import io.gossip.memberlist.wire.SwimKeyRing;
import io.gossip.spi.Arguments;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The settings of a {@link ClusterNode}. Immutable. */
public final class MemberlistConfig {
    private static final Duration MIN = Duration.ofMillis(1);
    private static final Duration MAX = Duration.ofDays(1);

    private final NodeId name;
    private final NodeAddress bind;
    private final Optional<NodeAddress> advertise;
    private final Bytes label;
    private final SwimKeyRing keys;
    private final boolean compression;
    private final Optional<GossipIntervals> intervals;
    private final Optional<Duration> pushPullInterval;
    private final StoreLimits limits;
    private final QuorumProvider quorumProvider;

    private MemberlistConfig(final Builder builder) {
        name = builder.name;
        bind = builder.bind;
        advertise = builder.advertise;
        label = builder.label;
        keys = builder.keys;
        compression = builder.compression;
        intervals = builder.intervals;
        pushPullInterval = builder.pushPullInterval;
        limits = builder.limits;
        quorumProvider = builder.quorumProvider;
    }

    /** {@return a builder; {@link Builder#name} and {@link Builder#bind} are required} */
    public static Builder builder() {
        return new Builder();
    }

    String name() {
        return name.value();
    }

    NodeAddress bind() {
        return bind;
    }

    Optional<NodeAddress> advertise() {
        return advertise;
    }

    Bytes label() {
        return label;
    }

    SwimKeyRing keys() {
        return keys;
    }

    boolean compression() {
        return compression;
    }

    Optional<GossipIntervals> intervals() {
        return intervals;
    }

    StoreLimits limits() {
        return limits;
    }

    QuorumProvider quorumProvider() {
        return quorumProvider;
    }

    /** Returns the protocol settings, with defaults for those that were not set. */
    SwimSettings settings(final SwimSettings defaults) {
        final SwimSettings configured = intervals
                .map(value -> new SwimSettings(
                        value.probeInterval().toNanos(),
                        value.probeTimeout().toNanos(),
                        value.tick().toNanos(),
                        defaults.pushPullIntervalNs(),
                        value.suspicionAlpha(),
                        defaults.maxPacketLength(),
                        defaults.maxMembers()))
                .orElse(defaults);
        return pushPullInterval
                .map(value -> configured.withPushPullIntervalNs(value.toNanos()))
                .orElse(configured);
    }

    /** Validates the keys and copies them into a key ring. */
    static SwimKeyRing keyRing(final List<byte[]> keys) {
        for (final byte[] key : Arguments.copyOf(keys, "keys")) {
            if (!SwimKeyRing.isKeyLength(key.length)) {
                throw new InvalidValueException("a key has 16, 24 or 32 bytes, keyLength=" + key.length);
            }
        }
        return new SwimKeyRing(keys.stream().map(Bytes::of).toList());
    }

    /** Builds the settings, and validates each value when it is set. Not thread-safe. */
    public static final class Builder {
        private NodeId name;
        private NodeAddress bind;
        private Optional<NodeAddress> advertise = Optional.empty();
        private Bytes label = Bytes.EMPTY;
        private SwimKeyRing keys = SwimKeyRing.NONE;
        private boolean compression = true;
        private Optional<GossipIntervals> intervals = Optional.empty();
        private Optional<Duration> pushPullInterval = Optional.empty();
        private StoreLimits limits = StoreLimits.defaults();
        private QuorumProvider quorumProvider = QuorumProvider.majority();

        private Builder() {}

        /** Sets the member's name, which must be unique in the cluster. Required. */
        public Builder name(final String value) {
            name = NodeId.of(value);
            return this;
        }

        /** Sets the address to listen on for UDP and TCP. Port 0 picks a free port. Required. */
        public Builder bind(final NodeAddress value) {
            bind = Arguments.notNull(value, "bind");
            return this;
        }

        /** Sets the bind address from {@code host:port}. */
        public Builder bind(final String value) {
            return bind(NodeAddress.parse(value));
        }

        /**
         * Sets the address at which peers reach this member. It defaults to the bind address, and is required if that is a wildcard.
         * Port 0 means the bound port. A host name is resolved once, at the start.
         */
        public Builder advertise(final NodeAddress value) {
            advertise = Optional.of(Arguments.notNull(value, "advertise"));
            return this;
        }

        /** Sets the cluster's label, 0 to 255 bytes of UTF-8. Packets with a different label are dropped. The default is no label. */
        public Builder label(final String value) {
            final Bytes bytes = Bytes.ofText(Arguments.notNull(value, "label"));
            Arguments.inRange(bytes.length(), 0, SwimEnvelope.MAX_LABEL_LENGTH, "labelLength");
            label = bytes;
            return this;
        }

        /** Sets encryption keys of 16, 24 or 32 bytes. The first encrypts, and all decrypt. By default, traffic is not encrypted. */
        public Builder keys(final List<byte[]> value) {
            keys = keyRing(value);
            return this;
        }

        /** Sets whether outgoing messages are compressed, which is the default. Compressed messages are always accepted. */
        public Builder compression(final boolean value) {
            compression = value;
            return this;
        }

        /**
         * Sets the protocol intervals, which should match those of the other members. The defaults are memberlist's LAN settings, or
         * those of the Go library for a {@link GoNode}. Only the tick, the probe interval, the probe timeout and
         * {@code suspicionAlpha} apply, and for a {@link GoNode} the quorum timeout.
         */
        public Builder intervals(final GossipIntervals value) {
            intervals = Optional.of(Arguments.notNull(value, "intervals"));
            return this;
        }

        /** Sets the interval between full state exchanges, 1 ms to 1 day. The default is 30 s, or 2 s for a {@link GoNode}. */
        public Builder pushPullInterval(final Duration value) {
            Arguments.inRange(value, MIN, MAX, "pushPullInterval");
            pushPullInterval = Optional.of(value);
            return this;
        }

        /**
         * Sets the limits of a {@link GoNode}'s store, {@link StoreLimits#defaults} by default. Values of peers that exceed them are
         * omitted and logged.
         */
        public Builder limits(final StoreLimits value) {
            limits = Arguments.notNull(value, "limits");
            return this;
        }

        /**
         * Sets the quorum rule of a {@link GoNode}, which should match that of its cluster. The default is
         * {@link QuorumProvider#majority}. {@link QuorumProvider#failureDomains} uses the domains of
         * {@link io.gossip.GossipStore#updateClusterDomainsActiveMap}.
         */
        public Builder quorumProvider(final QuorumProvider value) {
            quorumProvider = Arguments.notNull(value, "quorumProvider");
            return this;
        }

        /**
         * {@return the settings}
         *
         * @throws InvalidValueException when name or address is missing
         */
        public MemberlistConfig build() {
            Arguments.notNull(name, "name");
            Arguments.notNull(bind, "bind");
            return new MemberlistConfig(this);
        }
    }
}
