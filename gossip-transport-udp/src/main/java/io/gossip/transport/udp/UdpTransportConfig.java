package io.gossip.transport.udp;

import io.gossip.InvalidValueException;
import io.gossip.NodeAddress;
import io.gossip.spi.Arguments;
import io.gossip.spi.address.BindAddress;
import java.time.Duration;
import java.util.Optional;

/**
 * All that is fixed for the lifetime of a transport. Times are 1 ms to 1 h.
 *
 * @param bind where to listen: an address of this machine, a name of one, or all addresses ({@code 0.0.0.0} for IPv4, {@code ::} for both
 *     families); port 0 takes any port that is free for UDP and for TCP
 * @param advertise what to tell others instead of the bind address; required when that stands for all addresses; port 0 stands for the port
 *     that was bound
 * @param maxPacketLength the longest datagram. Use the same value on all nodes. Above the path MTU minus 28 (IPv6: 48), datagrams are
 *     fragmented, and one lost fragment loses the whole datagram. <p>576 to 65,507 bytes; longer ones are dropped on arrival
 * @param receiveBufferLength the size of the socket's receive buffer. A small buffer drops packets in bursts. Linux grants at most
 *     {@code net.core.rmem_max}. <p>4 KiB to 1 GiB; 0 keeps the system's default
 * @param sendBufferLength the size of the socket's send buffer. 0 keeps the system's default. <p>4 KiB to 1 GiB. More means later
 *     back-pressure
 * @param resolveTtl how long a resolved host name is cached. <p>Less follows changes sooner and asks more often. The JDK's cache
 *     ({@code networkaddress.cache.ttl}) comes on top
 * @param resolveNegativeTtl how long a failed name resolution is cached. <p>This also applies to addresses at which no node answers
 * @param reliable bounds of the reliable lane
 */
public record UdpTransportConfig(
        NodeAddress bind,
        Optional<NodeAddress> advertise,
        int maxPacketLength,
        int receiveBufferLength,
        int sendBufferLength,
        Duration resolveTtl,
        Duration resolveNegativeTtl,
        ReliableLaneConfig reliable) {

    private static final int MIN_PACKET_LENGTH = 576;
    private static final int MAX_PACKET_LENGTH = 65_507;
    private static final int MIN_BUFFER_LENGTH = 4 * 1024;
    private static final int MAX_BUFFER_LENGTH = 1024 * 1024 * 1024;

    /** @throws InvalidValueException when a component is null or out of range, or nothing tells others where to send */
    public UdpTransportConfig {
        Arguments.notNull(bind, "bind");
        BindAddress.checkAdvertised(bind, advertise);
        Arguments.inRange(maxPacketLength, MIN_PACKET_LENGTH, MAX_PACKET_LENGTH, "maxPacketLength");
        bufferLength(receiveBufferLength, "receiveBufferLength");
        bufferLength(sendBufferLength, "sendBufferLength");
        Limits.timeout(resolveTtl, "resolveTtl");
        Limits.timeout(resolveNegativeTtl, "resolveNegativeTtl");
        Arguments.notNull(reliable, "reliable");
    }

    private static void bufferLength(final int value, final String name) {
        if (value != 0) {
            Arguments.inRange(value, MIN_BUFFER_LENGTH, MAX_BUFFER_LENGTH, name);
        }
    }

    /**
     * {@return a builder with defaults for all else}
     *
     * @param bind where to listen
     */
    public static Builder builder(final NodeAddress bind) {
        return new Builder(Arguments.notNull(bind, "bind"));
    }

    /** Collects the components; all are checked in {@link #build}. */
    public static final class Builder {
        private final NodeAddress bind;
        private Optional<NodeAddress> advertise = Optional.empty();
        private int maxPacketLength = 1_400;
        private int receiveBufferLength = 1024 * 1024;
        private int sendBufferLength;
        private Duration resolveTtl = Duration.ofSeconds(30);
        private Duration resolveNegativeTtl = Duration.ofSeconds(5);
        private int maxReliableLength = 2 * 1024 * 1024;
        private int maxOutgoing = 128;
        private int maxIncoming = 256;
        private int queueLength = 4 * 1024 * 1024;
        private long memoryLength = 64L * 1024 * 1024;
        private Duration connectTimeout = Duration.ofSeconds(5);
        private Duration stallTimeout = Duration.ofSeconds(10);
        private Duration idleTimeout = Duration.ofSeconds(30);
        private Duration frameTimeout = Duration.ofSeconds(30);

        private Builder(final NodeAddress bind) {
            this.bind = bind;
        }

        /** Sets {@link UdpTransportConfig#advertise}. */
        public Builder advertise(final NodeAddress value) {
            advertise = Optional.ofNullable(value);
            return this;
        }

        /** Sets {@link UdpTransportConfig#maxPacketLength}. */
        public Builder maxPacketLength(final int value) {
            maxPacketLength = value;
            return this;
        }

        /** Sets {@link UdpTransportConfig#receiveBufferLength}. */
        public Builder receiveBufferLength(final int value) {
            receiveBufferLength = value;
            return this;
        }

        /** Sets {@link UdpTransportConfig#sendBufferLength}. */
        public Builder sendBufferLength(final int value) {
            sendBufferLength = value;
            return this;
        }

        /** Sets {@link UdpTransportConfig#resolveTtl}. */
        public Builder resolveTtl(final Duration value) {
            resolveTtl = value;
            return this;
        }

        /** Sets {@link UdpTransportConfig#resolveNegativeTtl}. */
        public Builder resolveNegativeTtl(final Duration value) {
            resolveNegativeTtl = value;
            return this;
        }

        /** Sets {@link ReliableLaneConfig#maxLength}. */
        public Builder maxReliableLength(final int value) {
            maxReliableLength = value;
            return this;
        }

        /** Sets {@link ReliableLaneConfig#maxOutgoing}. */
        public Builder maxOutgoing(final int value) {
            maxOutgoing = value;
            return this;
        }

        /** Sets {@link ReliableLaneConfig#maxIncoming}. */
        public Builder maxIncoming(final int value) {
            maxIncoming = value;
            return this;
        }

        /** Sets {@link ReliableLaneConfig#queueLength}. */
        public Builder queueLength(final int value) {
            queueLength = value;
            return this;
        }

        /** Sets {@link ReliableLaneConfig#memoryLength}. */
        public Builder memoryLength(final long value) {
            memoryLength = value;
            return this;
        }

        /** Sets {@link ReliableLaneConfig#connectTimeout}. */
        public Builder connectTimeout(final Duration value) {
            connectTimeout = value;
            return this;
        }

        /** Sets {@link ReliableLaneConfig#stallTimeout}. */
        public Builder stallTimeout(final Duration value) {
            stallTimeout = value;
            return this;
        }

        /** Sets {@link ReliableLaneConfig#idleTimeout}. */
        public Builder idleTimeout(final Duration value) {
            idleTimeout = value;
            return this;
        }

        /** Sets {@link ReliableLaneConfig#frameTimeout}. */
        public Builder frameTimeout(final Duration value) {
            frameTimeout = value;
            return this;
        }

        /**
         * {@return the configuration}
         *
         * @throws InvalidValueException when a component is null or out of range; the message names it
         */
        public UdpTransportConfig build() {
            return new UdpTransportConfig(
                    bind,
                    advertise,
                    maxPacketLength,
                    receiveBufferLength,
                    sendBufferLength,
                    resolveTtl,
                    resolveNegativeTtl,
                    reliable());
        }

        private ReliableLaneConfig reliable() {
            return new ReliableLaneConfig(
                    maxReliableLength,
                    maxOutgoing,
                    maxIncoming,
                    queueLength,
                    memoryLength,
                    connectTimeout,
                    stallTimeout,
                    idleTimeout,
                    frameTimeout);
        }
    }
}
