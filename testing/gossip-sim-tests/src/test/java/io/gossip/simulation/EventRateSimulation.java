package io.gossip.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofNanos;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.MessageLimits;
import io.gossip.Messenger;
import io.gossip.NodeId;
import io.gossip.Question;
import io.gossip.Topic;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.LinkModel;
import io.gossip.sim.network.SharedLink;
import io.gossip.spi.Lane;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One member publishes as fast as its slots allow. Among more than five members, applications rely on the documented limit of that rate. */
@Tag("long")
class EventRateSimulation {
    private static final Topic<byte[]> TOPIC = Topic.bytes("t");
    private static final int EVENTS = 4_096;
    private static final int DEFAULT_SLOTS = MessageLimits.defaults().eventSlots();
    /** The default slots allow this rate if every round waits before it asks. */
    private static final int UNHURRIED_RATE = 6_400;

    /** The events and the publisher's bytes in a second. */
    private record Rate(long events, long bytes) {}

    private static VirtualCluster start(final int nodes, final MessageLimits limits) {
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(nodes)
                .messageLimits(limits)
                .keepsEvents(false)
                .checkInterval(ofNanos(250_000))
                .start();
        cluster.run(ofSeconds(10));
        return cluster;
    }

    private static VirtualCluster start(final int nodes) {
        return start(nodes, MessageLimits.defaults());
    }

    private static Rate publish(final VirtualCluster cluster) {
        final Duration start = cluster.elapsed();
        final long before = bytesSent(cluster);
        for (int i = 0; i < EVENTS; i++) {
            cluster.node("n0").gossiper().publishBlocking(TOPIC, new byte[100], ofSeconds(5));
        }
        final double seconds = cluster.elapsed().minus(start).toNanos() / 1e9;
        return new Rate(Math.round(EVENTS / seconds), Math.round((bytesSent(cluster) - before) / seconds));
    }

    private static Rate measure(final VirtualCluster cluster) {
        publish(cluster);
        return publish(cluster);
    }

    private static long bytesSent(final VirtualCluster cluster) {
        return cluster.traffic("n0", Lane.BEST_EFFORT)
                .plus(cluster.traffic("n0", Lane.RELIABLE))
                .bytesSent();
    }

    /** Prints the figures of docs/results.md. */
    @ParameterizedTest
    @ValueSource(ints = {5, 6, 9, 16, 30})
    void shouldExceedTheUnhurriedRateOnlyAmongFewMembersOrWithMoreSlots(final int nodes) {
        for (final int slots : List.of(DEFAULT_SLOTS, 512)) {
            final VirtualCluster cluster = start(nodes, MessageLimits.defaults().withEventSlots(slots));
            final AtomicInteger received = new AtomicInteger();
            cluster.nodes().forEach(node -> node.messenger().subscribe(TOPIC, event -> received.incrementAndGet()));
            final Rate rate = measure(cluster);
            System.out.println(nodes + " members, " + slots + " slots: " + rate);
            cluster.run(ofSeconds(1));

            assertEquals(2 * EVENTS * nodes, received.get());
            assertEquals(nodes <= 5 || slots > DEFAULT_SLOTS, rate.events() > UNHURRIED_RATE, rate::toString);
        }
    }

    /** The handler keeps up with the unhurried rate, but the publisher cannot see its backlog. */
    @ParameterizedTest
    @ValueSource(strings = {"n0", "n1"})
    void shouldNotOverflowTheHandlerThatAListenerAsksForEachEvent(final String subscriber) {
        final VirtualCluster cluster = start(6);
        final Question<String, String> fetch = Question.utf8("fetch");
        final VirtualNode server = cluster.node("n2");
        final AtomicLong freeNs = new AtomicLong();
        server.messenger().answer(fetch, asked -> {
            final long nowNs = cluster.elapsed().toNanos();
            freeNs.set(Math.max(freeNs.get(), nowNs) + 125_000);
            server.runAfter(ofNanos(freeNs.get() - nowNs), () -> asked.answer(""));
        });
        final Messenger caller = cluster.node(subscriber).messenger();
        final List<CompletableFuture<String>> answers = new ArrayList<>();
        caller.subscribe(TOPIC, event -> answers.add(caller.ask(server.id(), fetch, "", ofSeconds(10))));
        publish(cluster);
        cluster.run(ofSeconds(11));

        assertEquals(
                EVENTS,
                answers.stream()
                        .filter(answer -> !answer.isCompletedExceptionally())
                        .count());
    }

    @Test
    void shouldLeaveSlotsToAListenerThatRepublishesSomeEvents() {
        final VirtualCluster cluster = start(6);
        final Topic<String> derived = Topic.utf8("derived");
        final AtomicInteger seen = new AtomicInteger();
        final AtomicInteger received = new AtomicInteger();
        final Messenger relay = cluster.node("n1").messenger();
        relay.subscribe(TOPIC, event -> {
            if (seen.incrementAndGet() % 4 == 0) {
                relay.publish(derived, "");
            }
        });
        cluster.node("n2").messenger().subscribe(derived, event -> received.incrementAndGet());
        for (int i = 0; i < 4; i++) {
            publish(cluster);
        }
        cluster.run(ofSeconds(1));

        assertEquals(EVENTS, received.get());
    }

    @ParameterizedTest
    @CsvSource({"n0, 6, false", "n1, 6, false", "n1, 16, false", "n1, 6, true"})
    void shouldKeepToTheUnhurriedRateWhenAListenerIsBehind(
            final String subscriber, final int nodes, final boolean hasHighRate) {
        final MessageLimits limits = MessageLimits.defaults();
        final VirtualCluster cluster = start(nodes, hasHighRate ? limits.withBytesPerSecond(100_000_000) : limits);
        Clusters.listenOn(cluster.node(subscriber), call -> {});
        cluster.node(subscriber).messenger().subscribe(TOPIC, event -> {});

        final Rate rate = measure(cluster);
        assertTrue(rate.events() <= UNHURRIED_RATE && rate.events() > 0.85 * UNHURRIED_RATE, rate::toString);
    }

    @Test
    void shouldSendOneCopyToAnotherZone() {
        final VirtualCluster cluster = start(12, MessageLimits.defaults().withEventSlots(512));
        final SharedLink link = Clusters.splitIntoZones(cluster);
        final long before = link.bytes();
        final Rate rate = measure(cluster);

        final long bytesPerEvent = (link.bytes() - before) / (2 * EVENTS);
        assertTrue(bytesPerEvent < 1.25 * 150, "a copy takes 150 bytes, bytesPerEvent=" + bytesPerEvent);
        assertTrue(rate.events() > UNHURRIED_RATE, rate::toString);
    }

    /** The acknowledgements of n1 count against its rate. */
    @Test
    void shouldLoseNoMessageOfAMemberThatAloneHasALowRate() {
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(6)
                .link(LinkModel.fixed(ofNanos(100_000)))
                .keepsEvents(false)
                .checkInterval(ofNanos(250_000))
                .beforeStart((_, node) -> {
                    if (node.config().nodeId().value().equals("n1")) {
                        Clusters.memoryOf(node)
                                .messageLimits(MessageLimits.defaults().withBytesPerSecond(32_000));
                    }
                })
                .start();
        cluster.run(ofSeconds(10));
        final Topic<byte[]> status = Topic.bytes("status");
        final AtomicInteger received = new AtomicInteger();
        cluster.node("n2").messenger().subscribe(status, message -> received.incrementAndGet());
        final VirtualNode limited = cluster.node("n1");
        for (int i = 0; i < 150; i++) {
            limited.runAfter(ofMillis(20L * i), () -> limited.messenger().tell(NodeId.of("n2"), status, new byte[200]));
        }
        final Duration end = cluster.elapsed().plusSeconds(3);
        while (cluster.elapsed().compareTo(end) < 0) {
            publish(cluster);
        }
        assertEquals(150, received.get());
    }
}
