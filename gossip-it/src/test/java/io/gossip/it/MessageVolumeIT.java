package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.gossip.GossipIntervals;
import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.MessageLimits;
import io.gossip.Question;
import io.gossip.Topic;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Three real nodes exchange a million events and a million requests. Each sends a sixth of them, restarts, and sends another sixth. */
@Tag("long")
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MessageVolumeIT {
    private static final Topic<Long> EVENT = Topic.int64("event");
    private static final Question<Long, Long> NEGATE = Question.of(Topic.int64("negate"), EVENT.codec());
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int NODES = 3;
    private static final int PER_TURN = 166_667;

    /** Without {@code -Dfull}, a turn still exceeds the 32,768 request numbers of one generation. */
    private static final int USUAL_PER_TURN = 40_000;

    private static final int IN_FLIGHT = 256;

    private final Gossiper[] nodes = new Gossiper[NODES];
    private final AtomicLongArray nextEvents = new AtomicLongArray(NODES);
    private final AtomicIntegerArray runs = new AtomicIntegerArray(2 * NODES * PER_TURN);
    private final AtomicReference<String> violation = new AtomicReference<>();
    private long sent;
    private boolean hasDefaultLimits;

    @TempDir
    private Path directory;

    @AfterEach
    void closeNodes() {
        Stream.of(nodes).filter(Objects::nonNull).forEach(Gossiper::close);
    }

    /** With default limits the event slots set the pace, so those runs have a twentieth of the volume. */
    @ParameterizedTest(name = "{0}, default limits: {1}")
    @CsvSource({"udp, false", "aeron, false", "udp, true", "aeron, true"})
    void shouldLoseNoEventAndFailNoRequest(final String transport, final boolean usesDefaults)
            throws InterruptedException {
        hasDefaultLimits = usesDefaults;
        for (int i = 0; i < NODES; i++) {
            start(i, transport);
        }
        for (int i = 0; i < NODES; i++) {
            send(i);
            final long counter = nodes[i].metaInfo().generation().counter();
            nodes[i].close();
            assertEquals(counter + 1, start(i, transport));
            send(i);
        }
    }

    /** Returns the counter of the node's first generation. */
    private long start(final int index, final String transport) {
        final GossiperBuilder builder = Gossiper.node("n" + index)
                .transport(transport)
                .durableDirectory(directory.resolve("n" + index))
                .toleratedPause(TIMEOUT)
                // A slot is reused after 15 ticks, which must outlast the stalls of a busy build machine.
                .intervals(GossipIntervals.lan().withTick(Duration.ofSeconds(1)));
        if (!hasDefaultLimits) {
            builder.byteBudget(1 << 28)
                    .messageLimits(
                            MessageLimits.defaults().withEventSlots(1_000).withBytesPerSecond(1 << 30));
        }
        final Gossiper node = builder.build();
        nodes[index] = node;
        final long counter = node.metaInfo().generation().counter();
        final long first = sent;
        node.messenger().subscribe(EVENT, event -> {
            // A joiner may also receive events that were published just before its join.
            if (event.value() >= first && nextEvents.getAndSet(index, event.value() + 1) != event.value()) {
                violation.compareAndSet(null, node.nodeId() + " received event " + event.value() + " out of sequence");
            }
        });
        node.messenger().answer(NEGATE, request -> {
            if (runs.incrementAndGet(request.value().intValue()) > 1) {
                violation.compareAndSet(null, "request " + request.value() + " ran twice");
            }
            request.answer(-request.value());
        });
        final Gossiper seed = nodes[index == 0 ? 1 : 0];
        if (seed == null) {
            node.start();
        } else {
            node.start(seed.address());
        }
        return counter;
    }

    private void send(final int index) throws InterruptedException {
        for (final Gossiper node : nodes) {
            node.await(store -> store.view().quorum().up() == NODES, TIMEOUT);
        }
        final int count = LongTests.areFull() ? PER_TURN : USUAL_PER_TURN;
        final Semaphore permits = new Semaphore(IN_FLIGHT);
        for (int i = 0; i < count / (hasDefaultLimits ? 20 : 1) && violation.get() == null; i++) {
            final long value = sent++;
            nodes[index].publishBlocking(EVENT, value, TIMEOUT);
            permits.acquire();
            final var _ = nodes[index]
                    .messenger()
                    .ask(nodes[(index + 1 + i % 2) % NODES].nodeId(), NEGATE, value, TIMEOUT)
                    .whenComplete((answer, failure) -> {
                        if (failure != null || answer != -value) {
                            violation.compareAndSet(
                                    null, "request=" + value + " answer=" + answer + " failure=" + failure);
                        }
                        permits.release();
                    });
        }
        permits.acquire(IN_FLIGHT);
        Awaitility.await()
                .atMost(TIMEOUT)
                .until(() -> IntStream.range(0, NODES).allMatch(node -> nextEvents.get(node) == sent));
        assertNull(violation.get());
    }
}
