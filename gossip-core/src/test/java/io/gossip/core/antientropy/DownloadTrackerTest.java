package io.gossip.core.antientropy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Parts;
import io.gossip.core.task.TimedTask;
import io.gossip.store.ChunkBuffer;
import io.gossip.store.KeyedHash;
import io.gossip.store.MergeOutcome;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Member 1 has sent the first chunk of the record of member 2, and then falls silent. */
class DownloadTrackerTest {
    private static final long TICK_NS = 200 * Cluster.MS;
    private static final long SECOND_NS = 1_000 * Cluster.MS;
    private static final long OWNER = Cluster.hash(2);
    private static final int LENGTH = 100_000;

    private final Parts parts = new Parts().withMembers(3);
    private final DownloadTracker downloads = new Pulls(parts.store.replica(), parts.outbox, TICK_NS, 10).downloads();
    private long nowNs;

    private static ChunkBuffer chunk(final long from, final long target) {
        final ChunkBuffer chunk = ChunkBuffer.unlimited();
        chunk.begin(OWNER, 1, 1, from, target, 0, 0).end(from + 1);
        return chunk;
    }

    @BeforeEach
    void receiveTheFirstChunk() {
        downloads.onStaged(chunk(0, 10), LENGTH, parts.member(1), TICK_NS, 0);
    }

    /** Returns the number of requests that are sent meanwhile. */
    private int runUntil(final long endNs) {
        while (downloads.deadlineNs() <= endNs) {
            nowNs = downloads.deadlineNs();
            parts.outbox.at(nowNs);
            downloads.run(nowNs);
        }
        nowNs = endNs;
        return parts.transport.take().size();
    }

    private boolean keepsStage() {
        return downloads.isConverging(OWNER, parts.table, nowNs);
    }

    @Test
    void shouldAdmitAnotherSourceAfterFiveSecondsAlthoughItsChunksKeepArriving() {
        final ChunkBuffer newer = chunk(1, 20);
        for (; nowNs < 5 * SECOND_NS; nowNs += TICK_NS) {
            assertFalse(downloads.tryAdmit(newer, Cluster.hash(3), LENGTH, nowNs));
            downloads.onDuplicate(OWNER, Cluster.hash(3), LENGTH, nowNs);
        }

        assertTrue(downloads.tryAdmit(newer, Cluster.hash(3), LENGTH, nowNs));
    }

    /** Member 3 has sent all of an older copy, so the download returns to member 1. That stays silent, and member 3 gets a newer copy. */
    @Test
    void shouldNotExtendTheTurnOfASourceThatHasNotAnsweredSinceItWasChosen() {
        final int shortLength = 1_000;
        downloads.onStaged(chunk(4, 5), shortLength, parts.member(3), TICK_NS, 0);
        assertEquals(parts.member(1), downloads.sourceOf(OWNER));

        for (; nowNs < 2 * TICK_NS; nowNs += TICK_NS / 2) {
            assertFalse(downloads.tryAdmit(chunk(0, 20), Cluster.hash(3), shortLength, nowNs));
            downloads.onDuplicate(OWNER, Cluster.hash(3), shortLength, nowNs);
        }

        assertTrue(downloads.tryAdmit(chunk(0, 20), Cluster.hash(3), shortLength, nowNs));
    }

    @ParameterizedTest
    @CsvSource({"6, true, 20", "6, false, 5", "4, true, 5"})
    void shouldLengthenATurnOnlyWhenDuplicatesHaveMadeTheLastOneEnd(
            final long arrivalSeconds, final boolean hasDuplicate, final long turnSeconds) {
        runUntil(arrivalSeconds * SECOND_NS);
        if (hasDuplicate) {
            downloads.onDuplicate(OWNER, Cluster.hash(3), LENGTH, nowNs);
        }

        downloads.onStaged(chunk(1, 10), LENGTH, parts.member(1), TICK_NS, nowNs);

        assertTrue(downloads.isReceiving(OWNER, nowNs + turnSeconds * SECOND_NS - 1));
        assertFalse(downloads.isReceiving(OWNER, nowNs + turnSeconds * SECOND_NS));
    }

    /** Member 3 may have sent all of an older copy, after which member 1 has started over. The trial chunk is much faster than member 1. */
    @ParameterizedTest
    @CsvSource({"false, 1, 8, true", "true, 1, 8, false", "true, 1, 20, true", "true, 5, 8, true"})
    void shouldNotChangeToAnOlderCopyForVersionsThatOneHasAlreadySent(
            final boolean hasUsedOlderCopy, final long from, final long target, final boolean isAdmitted) {
        if (hasUsedOlderCopy) {
            downloads.onStaged(chunk(4, 5), LENGTH, parts.member(3), TICK_NS, TICK_NS);
        }
        downloads.onStaged(chunk(0, 15), LENGTH, parts.member(1), TICK_NS, 2 * TICK_NS);
        downloads.tryOtherSource(parts.table, parts.context().sampler(), 3 * SECOND_NS);

        assertEquals(isAdmitted, downloads.tryAdmit(chunk(from, target), OWNER, LENGTH, 3 * SECOND_NS + Cluster.MS));
    }

    /** Further requests to the silent source would keep anti-entropy from asking other members. */
    @Test
    void shouldKeepTheStageForAMinuteWithoutFurtherRequests() {
        assertTrue(runUntil(6 * SECOND_NS) > 0);
        assertFalse(downloads.contains(OWNER));
        assertFalse(downloads.isAnyConverging(nowNs));
        downloads.requestAt(OWNER, nowNs);

        assertEquals(0, runUntil(59 * SECOND_NS));
        assertTrue(keepsStage());

        runUntil(60 * SECOND_NS);
        assertFalse(keepsStage());
        assertEquals(TimedTask.NEVER, downloads.deadlineNs());
    }

    @Test
    void shouldKeepTheStageOnlyWhileItsSourceOrItsOwnerIsPresent() {
        parts.kill(1, parts.member(1).incarnation(), nowNs);
        runUntil(SECOND_NS);
        assertTrue(keepsStage());

        parts.kill(2, parts.member(2).incarnation(), nowNs);
        assertFalse(keepsStage());
    }

    private void stage(final ChunkBuffer chunk) {
        assertEquals(MergeOutcome.STAGED, parts.store.replica().merge(chunk));
    }

    /** Lets the owner fail, and member 3 continue the stage from its copy of version 3. */
    private void continueFromAnOlderCopy() {
        stage(chunk(0, 10));
        parts.kill(2, parts.member(2).incarnation(), nowNs);
        stage(chunk(1, 3));
        downloads.onStaged(chunk(1, 3), LENGTH, parts.member(3), TICK_NS, nowNs);
    }

    /** The last chunk arrives in a datagram, which the tracker does not see. */
    @Test
    void shouldGiveUpTheStageOfAFailedOwnerWhenItsSourceHasSentEverything() {
        continueFromAnOlderCopy();
        parts.kill(1, parts.member(1).incarnation(), nowNs);
        assertTrue(keepsStage());

        stage(chunk(2, 3));

        assertFalse(keepsStage());
    }

    @Test
    void shouldKeepTheStageOfAFailedOwnerWhileAnEarlierSourceHasMore() {
        continueFromAnOlderCopy();

        stage(chunk(2, 3));

        assertTrue(keepsStage());
    }

    private boolean convergesWith(final ChunkBuffer chunk, final long intervalNs) {
        nowNs += intervalNs;
        downloads.onStaged(chunk, LENGTH, parts.member(1), TICK_NS, nowNs);
        return keepsStage();
    }

    /** A source without a transfer snapshot may never complete the stage, so the store must get to request the whole record. */
    @Test
    void shouldTolerateTwoSetbacksOnASlowLink() {
        assertTrue(convergesWith(chunk(20, 40), 2 * SECOND_NS));
        assertTrue(convergesWith(chunk(50, 70), 2 * SECOND_NS));

        assertFalse(convergesWith(chunk(80, 100), 2 * SECOND_NS));
        assertTrue(convergesWith(chunk(81, 100), 2 * SECOND_NS));
    }

    /** The second chunk is in transfer throughout the stall, and arrives just after a new request. */
    @Test
    void shouldTolerateASetbackWhenTheChunkHasOutlastedTheRetries() {
        runUntil(10 * SECOND_NS);
        downloads.onAnnounced(OWNER, KeyedHash.NO_LIFE, 40, parts.member(1), TICK_NS, nowNs);

        assertTrue(convergesWith(chunk(20, 40), Cluster.MS));
    }

    @Test
    void shouldNotTrustARestingTargetOnAFastLinkAfterThreeSetbacks() {
        assertFalse(convergesWith(chunk(20, 40), Cluster.MS));
        assertFalse(convergesWith(chunk(50, 70), Cluster.MS));
        assertTrue(convergesWith(chunk(51, 70), Cluster.MS));

        assertFalse(convergesWith(chunk(80, 100), Cluster.MS));
        assertFalse(convergesWith(chunk(81, 100), Cluster.MS));
    }

    @Test
    void shouldRequestAgainWhenAWriteIsAnnouncedAfterTheStall() {
        runUntil(10 * SECOND_NS);

        downloads.onAnnounced(OWNER, KeyedHash.NO_LIFE, 20, parts.member(3), TICK_NS, nowNs);

        assertEquals(1, runUntil(nowNs + TICK_NS));
    }

    /** A short chunk earns its source two ticks, unless the source has been slow. */
    @Test
    void shouldNotBlameTheNextSourceForTheStall() {
        runUntil(10 * SECOND_NS);

        downloads.onStaged(chunk(1, 10), 1_000, parts.member(3), TICK_NS, nowNs);

        assertTrue(downloads.isReceiving(OWNER, nowNs + TICK_NS));
        assertFalse(downloads.isReceiving(OWNER, nowNs + 2 * TICK_NS));
    }
}
