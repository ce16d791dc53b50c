package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.Message;
import io.gossip.MessageListener;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.Topic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Short jobs join a cluster, publish and stop at once. Both members receive every event, including one that has just started. */
@Tag("long")
@Tag("platform")
class ShortJobsIT {
    private static final Topic<Long> TOPIC = Topic.int64("job");
    private static final int JOBS = 100;
    private static final int EVENTS = 30;
    private static final int PARALLEL_JOBS = 5;
    private static final Duration LIMIT = Duration.ofMinutes(1);

    /** Collects the events of each job. A call of {@code onMissed} is entered as -1. */
    private static final class Collector implements MessageListener<Long> {
        final Map<NodeId, List<Long>> received = new ConcurrentHashMap<>();
        final CountDownLatch outstanding = new CountDownLatch(JOBS * EVENTS);

        private List<Long> of(final NodeId job) {
            return received.computeIfAbsent(job, id -> new CopyOnWriteArrayList<>());
        }

        @Override
        public void onMessage(final Message<Long> message) {
            of(message.from()).add(message.value());
            outstanding.countDown();
        }

        @Override
        public void onMissed(final NodeId from, final long atMost) {
            of(from).add(-1L);
        }
    }

    private static Gossiper node(final String id, final TransportUnderTest transport) {
        return Gossiper.node(id)
                .transport(transport.transportName())
                .bind("127.0.0.1:0")
                .joinTime(LIMIT)
                .toleratedPause(LIMIT)
                .build();
    }

    private static boolean runJob(final String id, final TransportUnderTest transport, final NodeAddress seed) {
        try (Gossiper job = node(id, transport)) {
            assertTrue(job.start(seed).isJoined(), id);
            for (long event = 0; event < EVENTS; event++) {
                job.messenger().publish(TOPIC, event);
            }
            return job.stop(LIMIT);
        }
    }

    @ParameterizedTest
    @MethodSource(TransportUnderTest.OF_THIS_RUN)
    void shouldDeliverEveryEventOfEveryJob(final TransportUnderTest transport)
            throws InterruptedException, ExecutionException {
        final List<Collector> collectors = List.of(new Collector(), new Collector());
        final ExecutorService pool = Executors.newFixedThreadPool(PARALLEL_JOBS);
        try (Gossiper a = node("a", transport);
                Gossiper b = node("b", transport)) {
            a.messenger().subscribe(TOPIC, collectors.get(0));
            b.messenger().subscribe(TOPIC, collectors.get(1));
            a.start();
            b.start(a.address());
            final List<Callable<Boolean>> jobs = new ArrayList<>();
            for (int i = 0; i < JOBS; i++) {
                final String id = "job-" + i;
                jobs.add(() -> runJob(id, transport, a.address()));
            }

            for (final Future<Boolean> isConfirmed : pool.invokeAll(jobs)) {
                assertTrue(isConfirmed.get());
            }

            final List<Long> all = LongStream.range(0, EVENTS).boxed().toList();
            for (final Collector collector : collectors) {
                final boolean isComplete = collector.outstanding.await(LIMIT.toSeconds(), TimeUnit.SECONDS);
                for (int i = 0; i < JOBS; i++) {
                    assertEquals(all, collector.of(NodeId.of("job-" + i)), "job-" + i);
                }
                assertTrue(isComplete);
            }
        } finally {
            pool.shutdownNow();
        }
    }
}
