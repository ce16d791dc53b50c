package io.gossip.transport.aeron.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DriverClockTest {
    private static final long MAX_STEP_NS = 1_000_000_000;
    /** The source overflows during each test. */
    private static final long START_NS = Long.MAX_VALUE - 5;

    private long sourceNs = START_NS;
    private Runnable afterReading = () -> {};
    private final DriverClock clock = new DriverClock(this::readSource, MAX_STEP_NS);

    private long readSource() {
        final long nowNs = sourceNs;
        final Runnable action = afterReading;
        afterReading = () -> {};
        action.run();
        return nowNs;
    }

    private long elapsedAfter(final long stepNs) {
        sourceNs += stepNs;
        return clock.nanoTime() - START_NS;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 999_999, 1_000_000, MAX_STEP_NS})
    void shouldFollowItsSourceWhileItIsReadRegularly(final long stepNs) {
        for (int i = 1; i <= 2_000; i++) {
            assertEquals(i * stepNs, elapsedAfter(stepNs));
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {MAX_STEP_NS + 1, 3_600 * MAX_STEP_NS})
    void shouldCountOnlyTheBeginningOfEachLongPause(final long pauseNs) {
        assertEquals(MAX_STEP_NS, elapsedAfter(pauseNs));
        assertEquals(2 * MAX_STEP_NS, elapsedAfter(pauseNs));
        assertEquals(2 * MAX_STEP_NS + 7, elapsedAfter(7));
    }

    @Test
    void shouldNotRunBackwardsWhenAnotherReaderSkipsAPauseDuringAReading() {
        afterReading = () -> assertEquals(MAX_STEP_NS, elapsedAfter(5 * MAX_STEP_NS));
        assertEquals(7, elapsedAfter(7));
    }
}
