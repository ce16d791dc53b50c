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

/** Settings that every kind of member needs: its name, where it listens, and those that the cluster has in common. Immutable. */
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

    /** @param defaults what counts where nothing else was set */
    SwimSettings settings(final SwimSettings defaults) {
        final SwimSettings rhythm = intervals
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
                .map(value -> rhythm.withPushPullIntervalNs(value.toNanos()))
                .orElse(rhythm);
    }

    /** @return keys as others give them */
    static SwimKeyRing keyRing(final List<byte[]> keys) {
        for (final byte[] key : Arguments.copyOf(keys, "keys")) {
            if (!SwimKeyRing.isKeyLength(key.length)) {
                throw new InvalidValueException("a key has 16, 24 or 32 bytes, keyLength=" + key.length);
            }
        }
        return new SwimKeyRing(keys.stream().map(Bytes::of).toList());
    }

    /** Collects the settings; each is checked at once. One thread. */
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

        /** Its name, unique in the cluster; required. */
        public Builder name(final String value) {
            name = NodeId.of(value);
            return this;
        }

        /** Where it listens, for UDP and TCP; port 0 for any that is free. Required. */
        public Builder bind(final NodeAddress value) {
            bind = Arguments.notNull(value, "bind");
            return this;
        }

        /** The same from text. */
        public Builder bind(final String value) {
            return bind(NodeAddress.parse(value));
        }

        /**
         * Where the others reach it, if that is not where it listens; required where it listens on all addresses. Port 0 stands for the one it listens
         * on. A name is looked up once, at the start.
         */
        public Builder advertise(final NodeAddress value) {
            advertise = Optional.of(Arguments.notNull(value, "advertise"));
            return this;
        }

        /**
         * The label of the cluster, 0 to 255 bytes of UTF-8; empty for none, which is the default. Packets with another one are dropped.
         */
        public Builder label(final String value) {
            final Bytes bytes = Bytes.ofText(Arguments.notNull(value, "label"));
            Arguments.inRange(bytes.length(), 0, SwimEnvelope.MAX_LABEL_LENGTH, "labelLength");
            label = bytes;
            return this;
        }

        /** Keys of 16, 24 or 32 bytes: the first encrypts, all decrypt. None by default: everything goes in the clear. */
        public Builder keys(final List<byte[]> value) {
            keys = keyRing(value);
            return this;
        }

        /** Whether it sends compressed what gets shorter by that; it always understands both. On by default, as everywhere. */
        public Builder compression(final boolean value) {
            compression = value;
            return this;
        }

        /**
         * The rhythm, which should be that of the other members; by default that of memberlist in a local network, or of the Go library. Tick, probe interval and
         * timeout, and {@code suspicionAlpha} count, for a {@link GoNode} the quorum timeout, too; the rest is fixed in memberlist.
         */
        public Builder intervals(final GossipIntervals value) {
            intervals = Optional.of(Arguments.notNull(value, "intervals"));
            return this;
        }

        /** How often all is exchanged with one other member, 1 ms to 1 day; 30 s by default, 2 s for a {@link GoNode}. */
        public Builder pushPullInterval(final Duration value) {
            Arguments.inRange(value, MIN, MAX, "pushPullInterval");
            pushPullInterval = Optional.of(value);
            return this;
        }

        /**
         * How much a {@link GoNode} holds of each other node; {@link StoreLimits#defaults} unless this is called. Values that are longer, and keys beyond
         * the number, are left out, which is logged.
         */
        public Builder limits(final StoreLimits value) {
            limits = Arguments.notNull(value, "limits");
            return this;
        }

        /**
         * By what a {@link GoNode} decides on the quorum: the same as its cluster, where {@link QuorumProvider#majority} is the default, and {@link
         * QuorumProvider#failureDomains} takes the domains of {@link io.gossip.GossipStore#updateClusterDomainsActiveMap}.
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
