package io.gossip.micrometer;

import io.gossip.Gossiper;
import io.gossip.InvalidValueException;
import io.gossip.core.monitoring.export.Metric;
import io.gossip.core.monitoring.export.Metric.Series;
import io.gossip.core.monitoring.export.NodeMetrics;
import io.gossip.core.monitoring.export.Sample;
import io.gossip.core.monitoring.export.Sampler;
import io.gossip.spi.Arguments;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import org.agrona.concurrent.NanoClock;

/**
 * Exposes a node's metrics to Micrometer: {@code new GossipMetrics(gossiper).bindTo(registry)}.
 *
 * <p>docs/monitoring.md lists the meters. Each is tagged with the cluster id and the node id. The node is sampled at most once a second, and
 * the meters hold no strong reference to it. Thread-safe.
 */
public final class GossipMetrics implements MeterBinder, AutoCloseable {
    private final List<Source> sources;
    private final List<Bound> bound = new ArrayList<>();
    private final List<ModuleMeters> modules = new ArrayList<>();

    private record Source(Gossiper node, Sampler sampler, Tags tags) {}

    private record Bound(MeterRegistry registry, Meter meter) {}

    /**
     * Creates the metrics of one node.
     *
     * @param node the node, which need not be running
     * @throws InvalidValueException if it is null
     */
    public GossipMetrics(final Gossiper node) {
        this(List.of(Arguments.notNull(node, "gossiper")), System::nanoTime);
    }

    GossipMetrics(final List<Gossiper> nodes, final NanoClock clock) {
        sources = nodes.stream()
                .map(node -> new Source(node, new Sampler(clock), tags(node)))
                .toList();
    }

    /**
     * {@return the metrics of several nodes}
     *
     * @param nodes nodes of this process that differ in node id or cluster id
     * @throws InvalidValueException if one is null
     */
    public static GossipMetrics ofAll(final Collection<Gossiper> nodes) {
        return new GossipMetrics(Arguments.copyOf(nodes, "gossipers"), System::nanoTime);
    }

    private static Tags tags(final Gossiper node) {
        return Tags.of(
                NodeMetrics.CLUSTER,
                node.configuration().node().clusterId(),
                NodeMetrics.NODE,
                node.nodeId().value());
    }

    /** Registers the meters, replacing those of an earlier node with the same ids. */
    @Override
    public synchronized void bindTo(final MeterRegistry registry) {
        sources.forEach(source -> bind(source, registry));
    }

    private void bind(final Source source, final MeterRegistry registry) {
        final ModuleMeters ofModules = new ModuleMeters(registry, source.tags(), source.sampler());
        modules.add(ofModules);
        ofModules.update(source.node(), source.sampler().moduleGauges(source.node()));
        for (final Metric metric : NodeMetrics.ALL) {
            for (final Series series : metric.series()) {
                final Tags all =
                        metric.tag().isEmpty() ? source.tags() : source.tags().and(metric.tag(), series.tagValue());
                // The registry would otherwise keep the old meter, which reads a closed node.
                registry.find(metric.name()).tags(all).meters().forEach(registry::remove);
                bound.add(new Bound(registry, register(source, ofModules, metric, series, all, registry)));
            }
        }
    }

    /** The registry holds the node weakly, so the value functions must not capture it. */
    private static Meter register(
            final Source source,
            final ModuleMeters modules,
            final Metric metric,
            final Series series,
            final Tags all,
            final MeterRegistry registry) {
        final Gossiper node = source.node();
        final Sampler sampler = source.sampler();
        final ToDoubleFunction<Gossiper> value = of -> {
            final Sample sample = sampler.read(of);
            modules.update(of, sample.moduleGauges());
            return series.value().applyAsDouble(sample);
        };
        final String name = metric.name();
        final String description = metric.description();
        return switch (metric.kind()) {
            case COUNTER ->
                FunctionCounter.builder(name, node, value)
                        .tags(all)
                        .baseUnit(metric.unit().isEmpty() ? null : metric.unit())
                        .description(description)
                        .register(registry);
            case TIMER -> {
                final ToLongFunction<Gossiper> times =
                        of -> (long) series.times().applyAsDouble(sampler.read(of));
                yield FunctionTimer.builder(name, node, times, value, TimeUnit.SECONDS)
                        .tags(all)
                        .description(description)
                        .register(registry);
            }
            case GAUGE ->
                metric.unit().isEmpty()
                        ? Gauge.builder(name, node, value)
                                .tags(all)
                                .description(description)
                                .register(registry)
                        : TimeGauge.builder(name, node, TimeUnit.SECONDS, value)
                                .tags(all)
                                .description(description)
                                .register(registry);
        };
    }

    /** Removes the meters from their registries, and leaves the node running. Idempotent. */
    @Override
    public synchronized void close() {
        bound.forEach(one -> removeIfRegistered(one.registry(), one.meter()));
        bound.clear();
        modules.forEach(ModuleMeters::close);
        modules.clear();
    }

    /** Removes a meter, unless a later node with the same id has replaced it with its own. */
    @SuppressWarnings("ReferenceEquality") // meters with equal ids are equal
    static void removeIfRegistered(final MeterRegistry registry, final Meter meter) {
        final Meter.Id id = meter.getId();
        if (registry.find(id.getName()).tags(id.getTags()).meters().stream().anyMatch(found -> found == meter)) {
            registry.remove(meter);
        }
    }
}
