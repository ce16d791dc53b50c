package io.gossip.core.shell.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.callback.ListenerKind;
import org.junit.jupiter.api.Test;

class GrowthPolicyTest {
    private static final long MS = 1_000_000;

    private GrowthPolicy policy = new GrowthPolicy(ListenerKind.STORE, 0);

    /** Returns the threads after a backlog has lasted for some time, in which a task finishes at the given interval. */
    private int threadsAfter(final int millis, final int finishIntervalMs) {
        int threads = 1;
        for (int ms = 1; ms <= millis; ms++) {
            if (ms % finishIntervalMs == 0) {
                policy.onTaskFinished(ms * MS);
            }
            while (policy.delayNs(threads, 0, ms * MS) <= 0) {
                policy.onGrowth(ms * MS);
                threads++;
            }
        }
        return threads;
    }

    @Test
    void shouldStartTheFirstThreadAtOnceAndSixteenAfterOneMillisecond() {
        assertEquals(0, policy.delayNs(0, 0, 0));
        assertEquals(MS, policy.delayNs(1, 0, 0));
        assertEquals(16, threadsAfter(1, Integer.MAX_VALUE));
    }

    @Test
    void shouldGrowWithTheCubeRootOfTheTimeWhileTasksFinish() {
        final int threads = threadsAfter(7_000, 2);
        assertTrue(threads > 65 && threads < 75, threads + " threads");
    }

    @Test
    void shouldAddAThreadEachMillisecondWhileNoTaskFinishes() {
        assertEquals(1_001, threadsAfter(1_000, Integer.MAX_VALUE));
    }

    @Test
    void shouldEndTheFastGrowthWhenABacklogOfFuturesLastsWhileTasksFinish() {
        policy = new GrowthPolicy(ListenerKind.FUTURE, 0);

        assertEquals(1_024, threadsAfter(60_000, 2));
    }

    @Test
    void shouldDelayANewTaskByOneMillisecondWhenManyThreadsHaveLongBeenBlocked() {
        assertEquals(MS, policy.delayNs(500, 1_000 * MS, 1_000 * MS));
    }

    @Test
    void shouldAddAThreadEachMillisecondWhenAFutureHasWaitedForFiftyAlthoughTasksFinish() {
        final int gradual = threadsAfter(49, 2);
        policy = new GrowthPolicy(ListenerKind.FUTURE, 0);

        assertEquals(gradual + 951, threadsAfter(1_000, 2));
        assertEquals(40 * MS, policy.delayNs(500, 990 * MS, 1_000 * MS));
    }
}
