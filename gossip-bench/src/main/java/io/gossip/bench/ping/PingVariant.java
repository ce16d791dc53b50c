package io.gossip.bench.ping;

import io.aeron.driver.Configuration;
import io.gossip.NodeAddress;
import io.gossip.spi.TransportConfiguration;
import io.gossip.spi.TransportProvider;
import io.gossip.transport.aeron.AeronTransportProvider;
import io.gossip.transport.tcp.TcpTransportProvider;
import io.gossip.transport.udp.UdpTransportProvider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.BusySpinIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

/** What is measured, each right after what it is compared with. */
enum PingVariant {
    CHANNEL_SELECTOR("`DatagramChannel`, selector", null, Driver.NONE, 0),
    UDP_SELECTOR("udp", CHANNEL_SELECTOR, Driver.NONE, 0),
    TCP_SELECTOR("tcp", CHANNEL_SELECTOR, Driver.NONE, 0),
    CHANNEL_SPIN("`DatagramChannel`, busy", null, Driver.NONE, 0),
    UDP_SPIN("udp, busy", CHANNEL_SPIN, Driver.NONE, 0),
    BARE_PARK_10000("Aeron, backoff", null, Driver.EMBEDDED, 10_000),
    AERON_PARK_10000("aeron", BARE_PARK_10000, Driver.EMBEDDED, 10_000),
    BARE_PARK_50("Aeron, backoff up to 50 µs", null, Driver.EMBEDDED, 50),
    AERON_PARK_50("aeron, `threadingMode=SHARED`, `maxParkUs=50`", BARE_PARK_50, Driver.EMBEDDED, 50),
    BARE_SPIN("Aeron, busy", null, Driver.EMBEDDED, 10_000),
    AERON_SPIN("aeron, busy", BARE_SPIN, Driver.EMBEDDED, 10_000),
    BARE_IPC_10000("Aeron IPC, backoff", null, Driver.SHARED, 10_000),
    AERON_IPC_10000("aeron, one driver", BARE_IPC_10000, Driver.SHARED, 10_000),
    AERON_IPC_BACKOFF("aeron, one driver, backoff", BARE_IPC_10000, Driver.SHARED, 10_000),
    BARE_IPC_SPIN("Aeron IPC, busy", null, Driver.SHARED, 10_000),
    AERON_IPC_SPIN("aeron, one driver, busy", BARE_IPC_SPIN, Driver.SHARED, 10_000);

    static final String HOST = "127.0.0.1";

    private final String label;
    private final PingVariant baseline;
    private final Driver driver;
    private final int maxParkUs;

    /** Whose media driver. */
    enum Driver {
        NONE,
        /** One in each process. */
        EMBEDDED,
        /** One in a process of its own, for both ends. */
        SHARED
    }

    PingVariant(final String label, final PingVariant baseline, final Driver driver, final int maxParkUs) {
        this.label = label;
        this.baseline = baseline;
        this.driver = driver;
        this.maxParkUs = maxParkUs;
    }

    /** @return what it is, for readers */
    String label() {
        return label;
    }

    /** @return what it is compared with; null when it is that itself */
    PingVariant baselineOrNull() {
        return baseline;
    }

    Driver driver() {
        return driver;
    }

    /** @return what its JVMs need */
    List<String> flags() {
        return driver == Driver.NONE ? List.of() : List.of("--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED");
    }

    /** @param directory of the driver that both ends share; not used by others */
    PingEnd open(final Path directory) {
        if (driver == Driver.NONE) {
            return baseline == null ? channel() : sockets();
        }
        return baseline == null ? bareAeron(directory) : aeron(directory);
    }

    private boolean isSpinning() {
        return name().endsWith("_SPIN");
    }

    /** Returns the idle strategy for a transport, or null for its default, which is to wait in the transport. */
    private IdleStrategy idleOrNull() {
        if (isSpinning()) {
            return BusySpinIdleStrategy.INSTANCE;
        }
        return this == AERON_IPC_BACKOFF ? backoff() : null;
    }

    private PingEnd channel() {
        try {
            return new ChannelEnd(isSpinning());
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private PingEnd sockets() {
        final TransportProvider provider =
                this == TCP_SELECTOR ? new TcpTransportProvider() : new UdpTransportProvider();
        return new GossipEnd(provider.open(configuration(Map.of())), idleOrNull());
    }

    private PingEnd aeron(final Path directory) {
        final Map<String, String> options = new HashMap<>(Map.of("maxParkUs", Integer.toString(maxParkUs)));
        if (driver == Driver.SHARED) {
            options.put("aeronDirectory", directory.toString());
        } else if (this == AERON_PARK_50) {
            options.put("threadingMode", "SHARED");
        }
        return new GossipEnd(new AeronTransportProvider().open(configuration(options)), idleOrNull());
    }

    private static TransportConfiguration configuration(final Map<String, String> options) {
        return new TransportConfiguration(new NodeAddress(HOST, 0), Optional.empty(), options);
    }

    private PingEnd bareAeron(final Path directory) {
        if (driver == Driver.SHARED) {
            return AeronEnd.overIpc(directory, isSpinning() ? BusySpinIdleStrategy.INSTANCE : backoff());
        }
        return isSpinning() ? AeronEnd.spinning() : AeronEnd.withDriverThread(this::backoff);
    }

    /** Returns the strategy that Aeron uses by default, which parks for at most 1 ms, or for less if the variant says so. */
    private IdleStrategy backoff() {
        return new BackoffIdleStrategy(
                Configuration.IDLE_MAX_SPINS,
                Configuration.IDLE_MAX_YIELDS,
                Configuration.IDLE_MIN_PARK_NS,
                Math.min(Configuration.IDLE_MAX_PARK_NS, TimeUnit.MICROSECONDS.toNanos(maxParkUs)));
    }
}
