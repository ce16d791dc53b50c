package io.gossip.micrometer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipStartConfiguration;
import io.gossip.Gossiper;
import io.gossip.InvalidValueException;
import io.gossip.MembershipMode;
import io.gossip.NodeHealth;
import io.gossip.NodeStatus;
import io.gossip.StoreKey;
import io.gossip.core.monitoring.export.Metric;
import io.gossip.core.monitoring.export.NodeMetrics;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.lang.ref.WeakReference;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class GossipMetricsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final int MAX_COLLECTIONS = 10;

    private final PrometheusMeterRegistry prometheus = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final MeterRegistry registry = new SimpleMeterRegistry();

    private static Gossiper node(final String id) {
        return Gossiper.builder()
                .nodeId(id)
                .clusterId("shop")
                .membershipMode(MembershipMode.OPEN)
                .expectedMembers(2)
                .build();
    }

    /** Whoever reads the list without Micrometer writes these names. */
    @Test
    void shouldCallEachSeriesInPrometheusAsTheListDoes() {
        try (Gossiper node = node("a")) {
            new GossipMetrics(node).bindTo(prometheus);
            assertEquals(
                    Stream.concat(
                                    NodeMetrics.ALL.stream().flatMap(GossipMetricsTest::series),
                                    Stream.of("free", "here")
                                            .map(state -> "gossip_duties{cluster=\"shop\",node=\"a\",state=\"" + state
                                                    + "\"}"))
                            .collect(Collectors.toCollection(TreeSet::new)),
                    Scrape.of(prometheus).values().keySet());
        }
    }

    private static Stream<String> series(final Metric metric) {
        return metric.series().stream().flatMap(series -> {
            final Map<String, String> labels = new TreeMap<>(Map.of("cluster", "shop", "node", "a"));
            if (!metric.tag().isEmpty()) {
                labels.put(metric.tag(), series.tagValue());
            }
            final String all = labels.entrySet().stream()
                    .map(label -> label.getKey() + "=\"" + label.getValue() + '"')
                    .collect(Collectors.joining(",", "{", "}"));
            final Stream<String> ends =
                    metric.kind() == Metric.Kind.TIMER ? Stream.of("_count", "_sum") : Stream.of("");
            return ends.map(end -> metric.prometheusName() + end + all);
        });
    }

    @Test
    void shouldTellHowANodeAndItsClusterDo() {
        try (Gossiper a = node("a");
                Gossiper b = node("b")) {
            final AtomicLong clock = new AtomicLong();
            new GossipMetrics(List.of(a), clock::get).bindTo(prometheus);
            a.start(GossipStartConfiguration.alone());
            final Scrape alone = Scrape.of(prometheus);
            assertEquals(1, alone.value("gossip_members{cluster=\"shop\",node=\"a\",state=\"up\"}"));
            assertEquals(0, alone.value("gossip_ready{cluster=\"shop\",node=\"a\"}"));
            assertEquals(0, alone.value("gossip_quorum_held{cluster=\"shop\",node=\"a\"}"));
            assertEquals(2, alone.value("gossip_quorum_needed{cluster=\"shop\",node=\"a\"}"));
            assertEquals(1, alone.value("gossip_problem{cluster=\"shop\",code=\"no-quorum\",node=\"a\"}"));

            b.start(GossipStartConfiguration.seeds(a.address()));
            assertTrue(a.awaitStatus(NodeStatus.UP, PATIENCE));
            clock.addAndGet(TimeUnit.SECONDS.toNanos(1));
            final Scrape together = Scrape.of(prometheus);
            assertEquals(2, together.value("gossip_members{cluster=\"shop\",node=\"a\",state=\"up\"}"));
            assertEquals(0, together.value("gossip_members{cluster=\"shop\",node=\"a\",state=\"down\"}"));
            assertEquals(1, together.value("gossip_ready{cluster=\"shop\",node=\"a\"}"));
            assertEquals(1, together.value("gossip_changes_total{cluster=\"shop\",kind=\"joined\",node=\"a\"}"));
            assertTrue(together.value("gossip_sent_bytes_total{cluster=\"shop\",lane=\"best-effort\",node=\"a\"}") > 0);

            b.stop(PATIENCE);
            assertTrue(a.await(seen -> !seen.view().quorum().inQuorum(), PATIENCE));
            clock.addAndGet(TimeUnit.SECONDS.toNanos(1));
            assertEquals(
                    1, Scrape.of(prometheus).value("gossip_changes_total{cluster=\"shop\",kind=\"left\",node=\"a\"}"));
        }
    }

    @Test
    void shouldTellSinceWhenItHasADutyForAsLongAsItHasIt() {
        final String since = "gossip_duty_since_seconds{cluster=\"shop\",duty=\"orders\",node=\"a\"}";
        final StoreKey<String> record = StoreKey.utf8("gossip.duties");
        try (Gossiper a = node("a")) {
            final AtomicLong clock = new AtomicLong();
            final GossipMetrics metrics = new GossipMetrics(List.of(a), clock::get);
            metrics.bindTo(prometheus);
            a.start(GossipStartConfiguration.alone());
            a.updateSelf(record, "offer 4 orders\nhold:9:1700000000000 0-2 orders\n");
            Scrape.of(prometheus);
            assertEquals(1_700_000_000, Scrape.of(prometheus).value(since));

            a.updateSelf(record, "offer 4 orders\n");
            clock.addAndGet(TimeUnit.SECONDS.toNanos(1));
            Scrape.of(prometheus);
            assertFalse(Scrape.of(prometheus).values().containsKey(since));

            a.updateSelf(record, "hold:9:1700000000000 0-2 orders\n");
            clock.addAndGet(TimeUnit.SECONDS.toNanos(1));
            Scrape.of(prometheus);
            metrics.close();
            assertTrue(Scrape.of(prometheus).values().isEmpty());
        }
    }

    @Test
    void shouldAskTheNodeOnceASecondHoweverManyMetersAreRead() {
        final AtomicInteger asked = new AtomicInteger();
        final AtomicLong clock = new AtomicLong();
        try (Gossiper node = node("a")) {
            final Gossiper counted = counting(node, asked);
            new GossipMetrics(List.of(counted), clock::get).bindTo(prometheus);
            Scrape.of(prometheus);
            clock.addAndGet(TimeUnit.SECONDS.toNanos(1) - 1);
            Scrape.of(prometheus);
            assertEquals(1, asked.get());
            clock.incrementAndGet();
            Scrape.of(prometheus);
            assertEquals(2, asked.get());
        }
    }

    private static Gossiper counting(final Gossiper node, final AtomicInteger asked) {
        return (Gossiper) Proxy.newProxyInstance(
                GossipMetricsTest.class.getClassLoader(),
                new Class<?>[] {Gossiper.class},
                (proxy, method, arguments) -> {
                    if (method.getName().equals("counters")) {
                        asked.incrementAndGet();
                    }
                    return method.invoke(node, arguments);
                });
    }

    @Test
    void shouldNotKeepANodeAliveThatNobodyUsesAnyMore() {
        final WeakReference<Gossiper> node = measuredAndClosed();
        for (int i = 0; i < MAX_COLLECTIONS && !node.refersTo(null); i++) {
            System.gc();
        }
        assertTrue(node.refersTo(null), "still held by the registry");
        assertEquals(Double.NaN, registry.get("gossip.ready").gauge().value());
    }

    private WeakReference<Gossiper> measuredAndClosed() {
        try (Gossiper node = node("a")) {
            new GossipMetrics(node).bindTo(registry);
            assertEquals(0, registry.get("gossip.ready").gauge().value());
            return new WeakReference<>(node);
        }
    }

    @Test
    void shouldTakeItsMetersAwayWhenClosed() {
        try (Gossiper node = node("a");
                Gossiper other = node("b")) {
            final GossipMetrics metrics = new GossipMetrics(node);
            new GossipMetrics(other).bindTo(registry);
            final int others = registry.getMeters().size();
            metrics.bindTo(registry);
            assertEquals(2 * others, registry.getMeters().size());
            metrics.close();
            assertEquals(others, registry.getMeters().size());
        }
    }

    @Test
    void shouldShowTheNodeThatTookTheNameOfAClosedOne() {
        try (Gossiper before = node("a");
                Gossiper after = node("a")) {
            final GossipMetrics old = new GossipMetrics(before);
            old.bindTo(registry);
            new GossipMetrics(after).bindTo(registry);
            after.start(GossipStartConfiguration.alone());
            old.close();
            assertEquals(
                    1,
                    registry.get("gossip.problem")
                            .tag("code", "no-quorum")
                            .gauge()
                            .value(),
                    "the one that runs has no quorum, the other does not even look for one");
        }
    }

    @Test
    void shouldRefuseNone() {
        assertThrows(InvalidValueException.class, () -> new GossipMetrics(null));
    }

    @Test
    void shouldExportTheProblemOfAModule() {
        try (Gossiper node = node("a")) {
            node.moduleSupport()
                    .reportProblems("test", List.of(new NodeHealth.Problem("voters-not-reached", "fact", "remedy")));
            new GossipMetrics(node).bindTo(prometheus);
            Scrape.of(prometheus); // registers the new series
            assertEquals(
                    1,
                    Scrape.of(prometheus)
                            .value("gossip_problem{cluster=\"shop\",code=\"voters-not-reached\",node=\"a\"}"));
        }
    }
}
