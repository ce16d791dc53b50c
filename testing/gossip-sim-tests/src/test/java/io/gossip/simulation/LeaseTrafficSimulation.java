package io.gossip.simulation;

import static io.gossip.simulation.LeaseCluster.HOUR;
import static io.gossip.simulation.LeaseCluster.VOTERS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.MessageLimits;
import io.gossip.Messenger;
import io.gossip.NodeId;
import io.gossip.Question;
import io.gossip.Topic;
import io.gossip.duties.DistributedLock;
import io.gossip.duties.FencedLock;
import io.gossip.duties.LockAttempt;
import io.gossip.sim.network.Bandwidth;
import io.gossip.sim.network.LinkModel;
import io.gossip.spi.Lane;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Leases and the application's messages do not delay each other. */
class LeaseTrafficSimulation {
    private static final Topic<String> NOISE = Topic.utf8("noise");
    private static final Question<String, String> WORK = Question.utf8("work");

    private final LeaseCluster lab = new LeaseCluster(5, 1);

    private Messenger messenger(final String id) {
        return lab.cluster.node(id).messenger();
    }

    @Test
    @Tag("long")
    void shouldRenewWhileTheApplicationsOfHolderAndVotersExceedTheirSendRate() {
        final FencedLock lock = lab.acquire(lab.duties("n3").lock("job", HOUR));
        final String value = "x".repeat(60_000);
        for (int ms = 0; ms < 5_000; ms += 2) {
            for (int i = 0; i < 4; i++) {
                messenger("n" + i).tell(NodeId.of("n4"), NOISE, value);
            }
            lab.cluster.run(Duration.ofMillis(2));
            assertTrue(lock.holds());
        }
    }

    @Test
    @Tag("long")
    void shouldRenewWhileTheApplicationFillsTheQueuesOfTheVoters() {
        final FencedLock lock = lab.acquire(lab.duties("n3").lock("job", HOUR));
        for (final String voter : VOTERS) {
            messenger(voter).answer(WORK, asked -> {});
            for (int i = 0; i < 600; i++) {
                final Object _ = messenger("n3").ask(NodeId.of(voter), WORK, "", HOUR);
                // Requests that overtake each other by hundreds would be refused instead.
                lab.cluster.run(Duration.ofNanos(50_000));
            }
        }
        lab.run(5);
        assertTrue(lock.holds());
    }

    static Stream<Arguments> narrowLinks() {
        return LongStream.of(Seeds.range(1, Seeds.usualOrFull(5, 20)))
                .boxed()
                .flatMap(seed -> Stream.of(Arguments.of(2_000, 150, seed), Arguments.of(1_000, 50, seed)));
    }

    @ParameterizedTest
    @MethodSource("narrowLinks")
    @Tag("long")
    void shouldRenewWhileRequestsFillTheWindowsToAllVoters(final int kilobits, final int queueMs, final long seed) {
        final LeaseCluster narrow = new LeaseCluster(5, seed);
        final FencedLock lock = narrow.acquire(narrow.duties("n3").lock("job", HOUR));
        final RequestLoad load = new RequestLoad(narrow.cluster);
        narrow.cluster.bandwidth("n3", Bandwidth.ofKilobits(kilobits).withQueue(Duration.ofMillis(queueMs)));
        VOTERS.forEach(voter -> load.serve(voter, 1, 0).keepOpen("n3", voter, 1_000, 100));

        narrow.run(30);

        assertTrue(lock.holds());
        assertTrue(narrow.problems("n3").contains("messages-throttled"));
        // A sender that overlooks the overflow stays at its full rate, and one that notices it at about a half to three
        // quarters.
        final long fullRate = 30 * MessageLimits.defaults().bytesPerSecond();
        final long sent = narrow.cluster.traffic("n3", Lane.BEST_EFFORT).bytesSent();
        assertTrue(sent < fullRate * 7 / 8, () -> "sent=" + sent);
    }

    @ParameterizedTest
    @ValueSource(ints = {2_000, 10_000})
    @Tag("long")
    void shouldRenewAndKeepAllMembersUpWhileLongRequestsOverloadTheLink(final int kilobits) {
        final FencedLock lock = lab.acquire(lab.duties("n3").lock("job", HOUR));
        final RequestLoad load = new RequestLoad(lab.cluster);
        lab.cluster.network().modelTcp();
        lab.cluster.bandwidth("n3", Bandwidth.ofKilobits(kilobits));
        VOTERS.forEach(voter -> load.serve(voter, 1, 0));

        for (int i = 0; i < 30 * kilobits / 200; i++) {
            VOTERS.forEach(voter -> load.ask("n3", voter, 20_000, 5_000));
            lab.cluster.run(Duration.ofMillis(200_000 / kilobits));
            assertTrue(lock.holds());
            lab.cluster
                    .nodes()
                    .forEach(node -> assertEquals(5, node.gossiper().view().up().size()));
        }
    }

    /** With the application's rate and its initial burst, the loop would take more than two seconds. */
    @Test
    @Tag("long")
    void shouldLockInALoopAtTheSpeedOfTheNetworkAndLeaveTheApplicationItsBudget() {
        final DistributedLock lock = lab.duties("n3").lock("job" + "x".repeat(190), HOUR);
        final AtomicInteger told = new AtomicInteger();
        messenger("n4").subscribe(NOISE, message -> told.incrementAndGet());
        final CompletableFuture<Void> done = new CompletableFuture<>();
        lockRepeatedly(lock, 1_000, done);
        lab.cluster.await("the loop", done::isDone, Duration.ofSeconds(2));
        lab.run(1);
        assertEquals(1_000, told.get());
    }

    /** The holder asks again one millisecond after the replies to its release. */
    @Test
    void shouldQueueWithOneRequestAfterAContendedReleaseAndStayBehindTheWaiters() {
        final DistributedLock mine = lab.duties("n3").lock("job", HOUR);
        final FencedLock held = lab.acquire(mine);
        final CompletableFuture<LockAttempt> first =
                lab.duties("n0").lock("job", HOUR).acquireAsync(HOUR);
        lab.cluster.run(Duration.ofMillis(20));
        final CompletableFuture<LockAttempt> second =
                lab.duties("n4").lock("job", HOUR).acquireAsync(HOUR);
        lab.cluster.run(Duration.ofMillis(20));
        for (final String voter : VOTERS) {
            lab.cluster.link("n3", voter, LinkModel.fixed(Duration.ofMillis(1)));
            lab.cluster.link(voter, "n3", LinkModel.fixed(Duration.ofMillis(1)));
        }
        held.close();
        lab.cluster.run(Duration.ofMillis(3));
        final long before = questionsAsked("n3");
        final CompletableFuture<LockAttempt> again = mine.acquireAsync(HOUR);
        lab.cluster.run(Duration.ofMillis(20));
        assertEquals(VOTERS.size(), questionsAsked("n3") - before);

        lab.await(first).lock().orElseThrow().close();
        final FencedLock next = lab.await(second).lock().orElseThrow();
        assertFalse(again.isDone());
        next.close();
        assertTrue(lab.await(again).lock().isPresent());
    }

    private long questionsAsked(final String id) {
        return lab.cluster.node(id).gossiper().counters().get("questions asked");
    }

    private void lockRepeatedly(final DistributedLock lock, final int count, final CompletableFuture<Void> done) {
        if (count == 0) {
            done.complete(null);
            return;
        }
        final Object _ = lock.acquireAsync(HOUR).thenAccept(attempt -> {
            attempt.lock().orElseThrow().close();
            messenger("n3").tell(NodeId.of("n4"), NOISE, "");
            lockRepeatedly(lock, count - 1, done);
        });
    }
}
