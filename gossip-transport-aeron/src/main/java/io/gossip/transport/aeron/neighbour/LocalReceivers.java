package io.gossip.transport.aeron.neighbour;

import io.aeron.Aeron;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The nodes of this process that listen on IPC streams, so that a sender in the same process can find them. Thread-safe. */
final class LocalReceivers {
    private static final Map<String, LocalReceiver> RECEIVERS = new ConcurrentHashMap<>();

    private final Path driver;

    LocalReceivers(final Aeron aeron) {
        driver = Path.of(aeron.context().aeronDirectoryName()).toAbsolutePath().normalize();
    }

    void add(final int packetStreamId, final LocalReceiver receiver) {
        RECEIVERS.put(key(packetStreamId), receiver);
    }

    /** A restarted driver gives out the same stream ids again, so only the caller's own entry is removed. */
    void remove(final int packetStreamId, final LocalReceiver receiver) {
        RECEIVERS.remove(key(packetStreamId), receiver);
    }

    /** Returns null for a node of another process. */
    LocalReceiver findOrNull(final int packetStreamId) {
        return RECEIVERS.get(key(packetStreamId));
    }

    private String key(final int packetStreamId) {
        return packetStreamId + " " + driver;
    }
}
