package io.gossip.transport.aeron;

import io.gossip.InvalidValueException;
import io.gossip.NodeAddress;
import io.gossip.spi.Arguments;
import io.gossip.spi.address.BindAddress;
import io.gossip.transport.aeron.driver.DriverSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * All that is fixed for the lifetime of a transport. Times are 1 ms to 1 h.
 *
 * @param bind where to listen: an address of this machine, a name of one, or all addresses ({@code 0.0.0.0} for IPv4, {@code ::} for both
 *     families); port 0 takes any free port
 * @param advertise what to tell others instead of the bind address; required when that stands for all addresses; port 0 stands for the port
 *     that was bound
 * @param maxPacketLength the longest packet. Use the same value on all nodes. Together with 36 bytes of headers and the sender's host
 *     name, it must fit the path MTU. <p>576 to 7,168 bytes; longer ones are dropped on arrival. Beyond the MTU datagrams fragment, and one lost fragment loses all
 * @param maxReliableLength the longest reliable message. Use the same value on all nodes. <p>128 KiB to 64 MiB; longer ones are dropped
 * @param resolveTtl how long a resolved host name is cached
 * @param resolveNegativeTtl how long a failed name resolution is cached. <p>It also applies to an address at which no peer answers
 * @param streams bounds of the publications
 * @param driver which media driver
 */
public record AeronTransportConfig(
        NodeAddress bind,
        Optional<NodeAddress> advertise,
        int maxPacketLength,
        int maxReliableLength,
        Duration resolveTtl,
        Duration resolveNegativeTtl,
        StreamConfig streams,
        DriverConfig driver) {
    static final int DEFAULT_PACKET_LENGTH = 1_344;

    private static final int KIB = 1024;
    private static final int MIN_PACKET_LENGTH = 576;
    /** With the longest header it is under an eighth of the smallest term. */
    private static final int MAX_PACKET_LENGTH = 7 * KIB;

    private static final int MIN_RELIABLE_LENGTH = 128 * KIB;
    private static final int MAX_RELIABLE_LENGTH = 64 * KIB * KIB;

    /** @throws InvalidValueException when a component is null or out of range, or nothing tells others where to send */
    public AeronTransportConfig {
        Arguments.notNull(bind, "bind");
        BindAddress.checkAdvertised(bind, advertise);
        Arguments.inRange(maxPacketLength, MIN_PACKET_LENGTH, MAX_PACKET_LENGTH, "maxPacketLength");
        Arguments.inRange(maxReliableLength, MIN_RELIABLE_LENGTH, MAX_RELIABLE_LENGTH, "maxReliableLength");
        StreamConfig.timeout(resolveTtl, "resolveTtl");
        StreamConfig.timeout(resolveNegativeTtl, "resolveNegativeTtl");
        Arguments.notNull(streams, "streams");
        Arguments.notNull(driver, "driver");
        if (streams.queueLength() < maxReliableLength) {
            throw new InvalidValueException("queueLength must be at least maxReliableLength, queueLength="
                    + streams.queueLength() + " maxReliableLength=" + maxReliableLength);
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
        private int maxPacketLength = DEFAULT_PACKET_LENGTH;
        private int maxReliableLength = 2 * KIB * KIB;
        private Duration resolveTtl = Duration.ofSeconds(30);
        private Duration resolveNegativeTtl = Duration.ofSeconds(5);
        private int termLength = 64 * KIB;
        private boolean isTermFixed;
        private int maxPublications = 64;
        private int queueLength = 4 * KIB * KIB;
        private long memoryLength = 64L * KIB * KIB;
        private Duration connectTimeout = Duration.ofSeconds(5);
        private Duration stallTimeout = Duration.ofSeconds(10);
        private Duration idleTimeout = Duration.ofSeconds(10);
        private Duration messageTimeout = Duration.ofSeconds(30);
        private Optional<Path> aeronDirectory = Optional.empty();
        private Optional<Path> embeddedDirectory = Optional.empty();
        private Duration driverTimeout = Duration.ofSeconds(5);
        private Duration maxPark = Duration.ofMillis(10);
        private boolean ipc = true;

        // Set only by name, through AeronOption.
        int packetStreamId = 7_946;
        int messageStreamId = 7_947;
        String channelParameters = "";
        String threadingMode = DriverSettings.INVOKER;
        boolean checkVersion = true;
        String tcpPort = "0";

        private Builder(final NodeAddress bind) {
            this.bind = bind;
        }

        /** Sets {@link AeronTransportConfig#advertise}. */
        public Builder advertise(final NodeAddress value) {
            advertise = Optional.ofNullable(value);
            return this;
        }

        /** Sets {@link AeronTransportConfig#maxPacketLength}. */
        public Builder maxPacketLength(final int value) {
            maxPacketLength = value;
            return this;
        }

        /** Sets {@link AeronTransportConfig#maxReliableLength}. */
        public Builder maxReliableLength(final int value) {
            maxReliableLength = value;
            return this;
        }

        /** Sets {@link AeronTransportConfig#resolveTtl}. */
        public Builder resolveTtl(final Duration value) {
            resolveTtl = value;
            return this;
        }

        /** Sets {@link AeronTransportConfig#resolveNegativeTtl}. */
        public Builder resolveNegativeTtl(final Duration value) {
            resolveNegativeTtl = value;
            return this;
        }

        /** Sets {@link StreamConfig#termLength}. */
        public Builder termLength(final int value) {
            termLength = value;
            isTermFixed = true;
            return this;
        }

        /** Sets {@link StreamConfig#maxPublications}. */
        public Builder maxPublications(final int value) {
            maxPublications = value;
            return this;
        }

        /** Sets {@link StreamConfig#queueLength}. */
        public Builder queueLength(final int value) {
            queueLength = value;
            return this;
        }

        /** Sets {@link StreamConfig#memoryLength}. */
        public Builder memoryLength(final long value) {
            memoryLength = value;
            return this;
        }

        /** Sets {@link StreamConfig#connectTimeout}. */
        public Builder connectTimeout(final Duration value) {
            connectTimeout = value;
            return this;
        }

        /** Sets {@link StreamConfig#stallTimeout}. */
        public Builder stallTimeout(final Duration value) {
            stallTimeout = value;
            return this;
        }

        /** Sets {@link StreamConfig#idleTimeout}. */
        public Builder idleTimeout(final Duration value) {
            idleTimeout = value;
            return this;
        }

        /** Sets {@link StreamConfig#messageTimeout}. */
        public Builder messageTimeout(final Duration value) {
            messageTimeout = value;
            return this;
        }

        /** Sets {@link DriverConfig#aeronDirectory}. */
        public Builder aeronDirectory(final Path value) {
            aeronDirectory = Optional.ofNullable(value);
            return this;
        }

        /** Sets {@link DriverConfig#embeddedDirectory}. */
        public Builder embeddedDirectory(final Path value) {
            embeddedDirectory = Optional.ofNullable(value);
            return this;
        }

        /** Sets {@link DriverConfig#timeout}. */
        public Builder driverTimeout(final Duration value) {
            driverTimeout = value;
            return this;
        }

        /** Sets {@link DriverConfig#maxPark}. */
        public Builder maxPark(final Duration value) {
            maxPark = value;
            return this;
        }

        /** Sets {@link DriverConfig#ipc}. */
        public Builder ipc(final boolean value) {
            ipc = value;
            return this;
        }

        /**
         * {@return the configuration}
         *
         * @throws InvalidValueException when a component is null or out of range; the message names it
         */
        public AeronTransportConfig build() {
            return new AeronTransportConfig(
                    bind,
                    advertise,
                    maxPacketLength,
                    maxReliableLength,
                    resolveTtl,
                    resolveNegativeTtl,
                    streams(),
                    new DriverConfig(aeronDirectory, embeddedDirectory, driverTimeout, maxPark, ipc));
        }

        ClientConfig clientConfig() {
            return new ClientConfig(
                    packetStreamId,
                    messageStreamId,
                    channelParameters,
                    threadingMode,
                    checkVersion,
                    tcpPort,
                    isTermFixed);
        }

        private StreamConfig streams() {
            return new StreamConfig(
                    termLength,
                    maxPublications,
                    queueLength,
                    memoryLength,
                    connectTimeout,
                    stallTimeout,
                    idleTimeout,
                    messageTimeout);
        }
    }
}
