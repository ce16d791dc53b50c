package io.gossip.core.messenger.unicast.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CongestionWindowTest {
    private static final long MS = 1_000_000;
    private static final int LENGTH = 1_000;
    private static final int UNLIMITED = 10_000;

    private final CongestionWindow window = new CongestionWindow();
    private long nowNs = -1_000_000 * MS;

    /** Plays one round trip. An empty letter at its end lets the window judge it. */
    private void round(final int delivered, final int lost, final int queueMs) {
        final long sentNs = nowNs;
        nowNs += (1 + queueMs) * MS;
        for (int i = 0; i < delivered + lost; i++) {
            window.onSent(LENGTH);
            if (i < delivered) {
                window.onDelivered(LENGTH, sentNs, 0, queueMs * MS, nowNs);
            }
            window.onRemoved(LENGTH);
        }
        window.onDelivered(0, nowNs, 0, queueMs * MS, nowNs + 1);
        nowNs += MS;
    }

    private int letters() {
        int count = 0;
        for (; count < UNLIMITED && window.isOpen(nowNs); count++) {
            window.onSent(LENGTH);
        }
        window.onRemoved(count * LENGTH);
        return count;
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a long queue that overflows, 100, 50, 400, 50",
        "a longer path, 100, 0, 400, 10000",
        "random loss, 100, 50, 20, 10000",
        "too few letters to cause a queue, 2, 2, 400, 10000"
    })
    void shouldTakeEffectOnlyForAQueueOfItsOwn(
            final String name, final int delivered, final int lost, final int queueMs, final int expected) {
        round(delivered, lost, queueMs);

        assertEquals(expected, letters(), name);
    }

    @Test
    void shouldHalveAgainWhileTheDelayFalls() {
        round(100, 50, 400);
        round(50, 0, 200);

        assertEquals(25, letters());
    }

    @Test
    void shouldAcceptADelayThatDoesNotFallForHalfAMinute() {
        round(100, 50, 400);
        round(50, 0, 400);
        round(100, 50, 400);
        assertEquals(UNLIMITED, letters());

        nowNs += 30_000 * MS;
        round(100, 50, 400);
        assertEquals(50, letters());
    }

    @ParameterizedTest(name = "queue of {0} ms")
    @CsvSource({"0, 61", "50, 39"})
    void shouldGrowFasterWithoutAQueue(final int queueMs, final int expected) {
        window.collapse(32 * LENGTH, nowNs);
        for (int i = 0; i < 3; i++) {
            round(letters(), 0, queueMs);
        }

        assertEquals(expected, letters());
    }

    @Test
    void shouldEndTheLimitAfterAnIdleSecond() {
        window.collapse(0, nowNs);
        assertEquals(1, letters());

        nowNs += 1_001 * MS;
        assertEquals(UNLIMITED, letters());
    }
}
