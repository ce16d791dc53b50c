package io.gossip.core.messenger.unicast.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.fixture.Parts;
import org.junit.jupiter.api.Test;

class SequenceNumbersTest {
    private static final long BLOCK = 32_768;

    private final SequenceNumbers numbers = new SequenceNumbers(new Parts().store.self());

    @Test
    void shouldSkipTwiceAsFarWhenANumberAfterTheLastSkipIsRejected() {
        for (int i = 0; i < 10; i++) {
            final long rejected = numbers.next();
            numbers.onRejected(rejected);
            assertEquals(rejected + (BLOCK << i) + 1, numbers.peek());
        }
    }

    @Test
    void shouldSkipOnceWhenAWholeBurstIsRejected() {
        final long first = numbers.next();
        final long second = numbers.next();

        numbers.onRejected(first);
        numbers.onRejected(second);

        assertEquals(second + BLOCK + 1, numbers.next());
    }

    @Test
    void shouldKeepRisingWithoutOverflowWhenEveryNumberIsRejected() {
        for (int i = 0; i < 100; i++) {
            final long rejected = numbers.next();
            numbers.onRejected(rejected);
            assertTrue(numbers.peek() > rejected, "rejection " + i);
        }

        assertTrue(numbers.peek() <= SequenceNumbers.MAX_SKIP_TARGET + 100);
    }
}
