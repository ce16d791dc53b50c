package io.gossip.core.monitoring.export;

import io.gossip.CodecException;
import io.gossip.GossipStore;
import io.gossip.spi.ModuleReporter;
import io.gossip.spi.duty.DutyRecord;
import io.gossip.spi.duty.DutyReporter;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Bounds the names of leases that become series, because a monitoring system keeps every series that it has seen. The first names keep
 * their series. Locks have a bound of their own, so that they cannot displace an election. Not thread-safe.
 */
final class LeaseSeries {
    static final int MAX_NAMES = 1_000;

    /** The series of all further names, which shows the latest acquisition among them. */
    static final String OVERFLOW = "(other)";

    private final Set<String> duties = new HashSet<>();
    private final Set<String> locks = new HashSet<>();

    /** Returns the current gauges of all extensions, with the leases' series bounded. */
    List<ModuleReporter.Gauge> read(final GossipStore store) {
        return ModuleMetrics.read(store).stream()
                .map(gauge -> gauge.name().equals(DutyReporter.SINCE) ? bounded(gauge, offered(store)) : gauge)
                .toList();
    }

    private static Set<String> offered(final GossipStore store) {
        try {
            return store.value(store.nodeId(), DutyRecord.KEY)
                    .orElse(DutyRecord.NONE)
                    .offers()
                    .keySet();
        } catch (final CodecException e) {
            // The gauge has no series for such a record.
            return Set.of();
        }
    }

    private ModuleReporter.Gauge bounded(final ModuleReporter.Gauge gauge, final Set<String> offered) {
        final Map<String, Double> series = new HashMap<>();
        gauge.series().forEach((name, value) -> {
            final boolean isKept = duties.contains(name)
                    || locks.contains(name)
                    || tryAdd(offered.contains(name) ? duties : locks, name);
            series.merge(isKept ? name : OVERFLOW, value, Math::max);
        });
        return new ModuleReporter.Gauge(gauge.name(), gauge.unit(), gauge.description(), gauge.tag(), series);
    }

    private static boolean tryAdd(final Set<String> names, final String name) {
        return names.size() < MAX_NAMES && names.add(name);
    }
}
