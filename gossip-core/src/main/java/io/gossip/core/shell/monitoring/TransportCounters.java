package io.gossip.core.shell.monitoring;

import io.gossip.spi.Transport;
import java.util.Map;
import java.util.TreeMap;

/** Sums what the transports of one run after the other have counted. Any thread. */
public final class TransportCounters {
    private static final String PREFIX = "transport ";

    private final Map<String, Long> past = new TreeMap<>();
    private Transport present;

    public synchronized void onOpen(final Transport transport) {
        if (present != null) {
            present.countersByLabel().forEach((label, count) -> past.merge(label, count, Long::sum));
        }
        present = transport;
    }

    /** Adds the sums, each under its label after a prefix. */
    synchronized void addTo(final Map<String, Long> counters) {
        past.forEach((label, count) -> counters.merge(PREFIX + label, count, Long::sum));
        if (present != null) {
            present.countersByLabel().forEach((label, count) -> counters.merge(PREFIX + label, count, Long::sum));
        }
    }
}
