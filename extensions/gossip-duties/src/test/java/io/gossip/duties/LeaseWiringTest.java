package io.gossip.duties;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipStore;
import io.gossip.JournalException;
import io.gossip.Messenger;
import io.gossip.StoreKey;
import io.gossip.Subscription;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.spi.ModuleNode;
import io.gossip.spi.duty.DutyRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** The state machines are safe only if they get the stored record, the results of the disk, and a clock that counts a suspension. */
final class LeaseWiringTest {
    private static final String VOTER = "voter";
    private static final String MEMBER = "member";
    private static final Duration SHORT = Duration.ofSeconds(3);
    private static final Duration LONG = Duration.ofSeconds(20);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final VirtualCluster cluster = VirtualCluster.builder()
            .nodes(VOTER, MEMBER)
            .failOnListenerError()
            .seed(1)
            .start();

    @Test
    void shouldWaitForTheStoredDutyTimeWhenAVoterRestartsWithAShorterOne() {
        join(VOTER, LONG);
        final FencedLock held = await(request(join(MEMBER, LONG)));
        // The member's record states the duty time too.
        cluster.partition(MEMBER);
        restartVoterWithItsRecord();

        await(request(join(VOTER, SHORT)));

        assertFalse(held.holds(), "two members hold the lock");
    }

    @Test
    void shouldWaitForTheDutyTimeOfAHolderWhenAVoterRestartsWithoutADisk() {
        join(VOTER, LONG);
        final FencedLock held = await(request(join(MEMBER, LONG)));
        cluster.crash(VOTER);
        cluster.restart(VOTER);

        await(request(join(VOTER, SHORT)));

        assertFalse(held.holds(), "two members hold the lock");
    }

    @Test
    void shouldGrantHigherTokensWhenAVoterRestartsWithItsClockSetBack() {
        final long token = await(request(join(VOTER, SHORT))).fencingToken();
        cluster.stepClock(VOTER, Duration.ofDays(-1));
        restartVoterWithItsRecord();

        assertTrue(await(request(join(VOTER, SHORT))).fencingToken() > token);
    }

    @Test
    void shouldGrantNoTokenUntilItsBoundIsOnDisk() {
        final NodeWithDisk voter = new NodeWithDisk(cluster.node(VOTER), new ArrayList<>());
        final CompletableFuture<LockAttempt> attempt = request(Duties.of(voter, SHORT, VOTER));

        cluster.run(SHORT.multipliedBy(3));
        assertFalse(attempt.isDone(), "granted during the write");

        voter.takeWrites().forEach(write -> write.completeExceptionally(new JournalException("the disk is full")));
        cluster.run(SHORT);
        assertFalse(attempt.isDone(), "granted after the write has failed");

        final long bound = record().bound();
        voter.takeWrites().forEach(write -> write.complete(null));
        assertTrue(await(attempt).fencingToken() <= bound);
    }

    /** The monotonic clock stands still meanwhile, and the application may run before any timer of the library. */
    @Test
    void shouldHoldNothingWhenTheMachineWakesFromASuspension() {
        final Duties voter = join(VOTER, SHORT);
        final Duties member = join(MEMBER, SHORT);
        final LeaderElection election = member.election("leader");
        final FencedLock held = await(request(member));
        cluster.await("the election", election::isLeader, TIMEOUT);
        assertTrue(held.holds());

        cluster.suspend(MEMBER);
        await(request(voter));
        cluster.wake(MEMBER);

        assertFalse(held.holds(), "two members hold the lock");
        assertFalse(election.isLeader());
    }

    private Duties join(final String id, final Duration dutyTime) {
        return Duties.of(cluster.node(id), dutyTime, VOTER);
    }

    private static CompletableFuture<LockAttempt> request(final Duties duties) {
        return duties.lock("job", Duration.ofHours(1)).acquireAsync(TIMEOUT);
    }

    private FencedLock await(final CompletableFuture<LockAttempt> attempt) {
        cluster.await("the lock", attempt::isDone, TIMEOUT);
        assertEquals(LockAttempt.Outcome.ACQUIRED, attempt.join().outcome());
        return attempt.join().lock().orElseThrow();
    }

    private DutyRecord record() {
        final VirtualNode voter = cluster.node(VOTER);
        return voter.store().value(voter.id(), DutyRecord.KEY).orElseThrow();
    }

    /** Restores the record as a durable directory does. */
    private void restartVoterWithItsRecord() {
        final DutyRecord stored = record();
        cluster.crash(VOTER);
        cluster.restart(VOTER);
        cluster.write(VOTER, DutyRecord.KEY, stored);
    }

    /** A node whose writes to disk end when the test says so. */
    private record NodeWithDisk(VirtualNode node, List<CompletableFuture<Void>> writes) implements ModuleNode {
        List<CompletableFuture<Void>> takeWrites() {
            final List<CompletableFuture<Void>> open = List.copyOf(writes);
            writes.clear();
            return open;
        }

        @Override
        public CompletableFuture<Void> durable() {
            final CompletableFuture<Void> write = new CompletableFuture<>();
            writes.add(write);
            return write;
        }

        @Override
        public GossipStore store() {
            return node.store();
        }

        @Override
        public Messenger messenger() {
            return node.messenger();
        }

        @Override
        public long nanoTime() {
            return node.nanoTime();
        }

        @Override
        public long epochMs() {
            return node.epochMs();
        }

        @Override
        public RandomGenerator random() {
            return node.random();
        }

        @Override
        public void runAfter(final Duration delay, final Runnable task) {
            node.runAfter(delay, task);
        }

        @Override
        public Subscription onNews(final StoreKey<?> key, final Runnable task) {
            return node.onNews(key, task);
        }

        @Override
        public void runAside(final Runnable task) {
            node.runAside(task);
        }
    }
}
