package io.gossip.core.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TokenBucketTest {
    private static final long SECOND = 1_000_000_000;

    @Test
    void shouldBeFullAtFirstAndNeverHoldMoreThanItsCapacity() {
        final TokenBucket budget = new TokenBucket(1_000, 500);
        assertEquals(500, budget.tokens());
        budget.refill(-SECOND);
        budget.refill(Long.MAX_VALUE / 4);
        assertEquals(500, budget.tokens());
    }

    @Test
    void shouldPayBackWhatWasOverdrawnBeforeMoreIsLeft() {
        final TokenBucket budget = new TokenBucket(1_000, 500);
        budget.refill(0);
        budget.charge(1_500);
        assertEquals(-1_000, budget.tokens());
        budget.refill(SECOND);
        assertEquals(0, budget.tokens());
        budget.refill(SECOND + SECOND / 4);
        assertEquals(250, budget.tokens());
    }

    /** However short the cycles are, not a byte is lost or won by them. */
    @ParameterizedTest
    @CsvSource({"1, 100", "4096, 20000", "4294967296, 4294967296"})
    void shouldFillAtItsRateWhateverTheCycles(final long rate, final long capacity) {
        final TokenBucket budget = new TokenBucket(rate, capacity);
        final Random random = new Random(rate);
        long now = 12_345;
        budget.refill(now);
        budget.charge((int) Math.min(capacity, Integer.MAX_VALUE));
        final long before = budget.tokens();
        while (now < 12_345 + SECOND) {
            now = Math.min(12_345 + SECOND, now + 1 + random.nextInt(3_000_000));
            budget.refill(now);
        }
        assertEquals(Math.min(capacity, before + rate), budget.tokens());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 4_096, 64_000, 1L << 32})
    void shouldNeverGrantMoreThanRateTimesTimeAndOneBucket(final long rate) {
        final long capacity = 6_000;
        final TokenBucket budget = new TokenBucket(rate, capacity);
        final Random random = new Random(7);
        long now = 0;
        long sent = 0;
        int last = 0;
        budget.refill(0);
        for (int i = 0; i < 20_000; i++) {
            now += random.nextInt(1_000_000);
            budget.refill(now);
            if (budget.tokens() > 0) {
                last = 1 + random.nextInt(1_400);
                budget.charge(last);
                sent += last;
            }
            final double most = (double) rate * now / SECOND + capacity + last;
            assertTrue(sent <= most + 1, "sent=" + sent + " most=" + most);
        }
    }

    /** A burst is not kept up by its envelopes, and in the long run they are paid for. */
    @Test
    void shouldLetEnvelopesBePaidLaterButNotMoreThanASecondsWorth() {
        final long rate = 4_096;
        final TokenBucket budget = new TokenBucket(rate, 6_000);
        budget.refill(0);
        budget.charge(1_000);
        budget.chargeLater(500);
        assertEquals(5_000, budget.tokens());
        budget.refill(SECOND / 4);
        assertEquals(6_000, budget.tokens());
        long sent = 1_500;
        for (long now = SECOND / 4; now < 100 * SECOND; now += SECOND / 500) {
            budget.refill(now);
            while (budget.tokens() > 0) {
                budget.charge(100);
                budget.chargeLater(32);
                sent += 132;
            }
            final double most = (double) rate * now / SECOND + 6_000 + 132 + rate;
            assertTrue(sent <= most + 1, "sent=" + sent + " most=" + most);
        }
        assertTrue(sent > 99 * rate, "sent=" + sent);
    }

    @Test
    void shouldBeAsFullAsBeforeWhenItsCapacityGrows() {
        final TokenBucket budget = new TokenBucket(64_000, 12_800);
        budget.charge(3_200);
        budget.resize(64_000, 256_000);
        assertEquals(192_000, budget.tokens());
        budget.resize(64_000, 12_800);
        assertEquals(12_800, budget.tokens());
        budget.charge(20_000);
        budget.resize(64_000, 256_000);
        assertEquals(-7_200, budget.tokens(), "what was overdrawn is still to be paid back");
    }

    @Test
    void shouldLeaveEachTrafficClassTheShareOfTheOthers() {
        assertTrue(isAllowed(TrafficClass.GOSSIP, 1));
        assertFalse(isAllowed(TrafficClass.GOSSIP, 0));
        assertTrue(isAllowed(TrafficClass.REPAIR, 251));
        assertFalse(isAllowed(TrafficClass.REPAIR, 250));
        assertTrue(isAllowed(TrafficClass.BROADCAST, 501));
        assertFalse(isAllowed(TrafficClass.BROADCAST, 500));
    }

    private static boolean isAllowed(final TrafficClass traffic, final int tokens) {
        final TokenBucket bucket = new TokenBucket(1, 1_000);
        bucket.charge(1_000 - tokens);
        return traffic.available(bucket) > 0;
    }
}
