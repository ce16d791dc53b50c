package io.gossip.micrometer;

import io.gossip.Gossiper;
import io.gossip.core.monitoring.export.Sampler;
import io.gossip.spi.ModuleReporter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The meters for the gauges of extensions. Their series come and go, so every read of one of the node's own meters updates the set.
 * Thread-safe, and holds no strong reference to the node.
 */
final class ModuleMeters {
    private final MeterRegistry registry;
    private final Tags tags;
    private final Sampler sampler;

    /** Grants access to the fields below. No thread waits for it, because a reader of meters may hold a lock of the registry. */
    private final AtomicBoolean updating = new AtomicBoolean();

    private final Map<Series, Meter> meters = new HashMap<>();
    private List<ModuleReporter.Gauge> shown = List.of();
    private volatile boolean closed;

    private record Series(String gauge, String tagValue) {}

    ModuleMeters(final MeterRegistry registry, final Tags tags, final Sampler sampler) {
        this.registry = registry;
        this.tags = tags;
        this.sampler = sampler;
    }

    /** Registers a meter for each new series, and removes those of series that have ended. */
    void update(final Gossiper node, final List<ModuleReporter.Gauge> gauges) {
        if (updating.compareAndSet(false, true)) {
            try {
                if (!closed && !gauges.equals(shown)) {
                    show(node, gauges);
                }
            } finally {
                updating.set(false);
            }
            if (closed) {
                close();
            }
        }
    }

    /** Removes all meters. If another thread is updating them, that thread does so when it has finished. */
    void close() {
        closed = true;
        if (updating.compareAndSet(false, true)) {
            retain(Set.of());
        }
    }

    private void show(final Gossiper node, final List<ModuleReporter.Gauge> gauges) {
        final Set<Series> current = new HashSet<>();
        for (final ModuleReporter.Gauge gauge : gauges) {
            for (final String tagValue : gauge.series().keySet()) {
                final Series series = new Series(gauge.name(), tagValue);
                current.add(series);
                meters.computeIfAbsent(series, added -> register(node, gauge, added));
            }
        }
        retain(current);
        shown = gauges;
    }

    private Meter register(final Gossiper node, final ModuleReporter.Gauge gauge, final Series series) {
        final Tags all = tags.and(gauge.tag(), series.tagValue());
        // The registry would otherwise keep the meter of an earlier node with the same id.
        registry.find(gauge.name()).tags(all).meters().forEach(registry::remove);
        return Gauge.builder(gauge.name(), node, source -> value(source, series))
                .tags(all)
                .baseUnit(gauge.unit().isEmpty() ? null : gauge.unit())
                .description(gauge.description())
                .register(registry);
    }

    private double value(final Gossiper node, final Series series) {
        for (final ModuleReporter.Gauge gauge : sampler.read(node).moduleGauges()) {
            if (gauge.name().equals(series.gauge())) {
                return gauge.series().getOrDefault(series.tagValue(), Double.NaN);
            }
        }
        return Double.NaN;
    }

    private void retain(final Set<Series> current) {
        meters.forEach((series, meter) -> {
            if (!current.contains(series)) {
                GossipMetrics.removeIfRegistered(registry, meter);
            }
        });
        meters.keySet().retainAll(current);
    }
}
