package io.gossip.core.messenger.unicast.channel;

import static io.gossip.core.messenger.unicast.channel.TrafficClass.APPLICATION;
import static io.gossip.core.messenger.unicast.channel.TrafficClass.LEASE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.MessageLimits;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UnicastBudgetTest {
    private static final int SECONDS = 10;
    private static final int LENGTH = 100;
    private static final long NS_PER_MS = 1_000_000;

    /** Each millisecond the classes send all that they may, in the given order. Returns the bytes of each. */
    private static Map<TrafficClass, Long> saturate(final MessageLimits limits, final TrafficClass... order) {
        final UnicastBudget budget = new UnicastBudget(limits);
        final Map<TrafficClass, Long> bytes = new EnumMap<>(TrafficClass.class);
        for (long ms = 0; ms <= SECONDS * 1_000; ms++) {
            for (final TrafficClass traffic : order) {
                while (budget.hasRoom(traffic, ms * NS_PER_MS)) {
                    budget.charge(traffic, LENGTH);
                    bytes.merge(traffic, (long) LENGTH, Long::sum);
                }
            }
        }
        return bytes;
    }

    @Test
    void shouldGiveEachClassItsOwnRateByDefault() {
        final Map<TrafficClass, Long> bytes = saturate(MessageLimits.defaults(), APPLICATION, LEASE);
        assertEquals((SECONDS + 1) * 512_000L, bytes.get(APPLICATION));
        assertEquals((SECONDS + 1) * 8_192_000L, bytes.get(LEASE));
    }

    @ParameterizedTest
    @ValueSource(longs = {1_024, 512_000, 20_000_000})
    void shouldBoundBothClassesByAnExplicitRateAndStarveNeither(final long rate) {
        final MessageLimits limits =
                MessageLimits.defaults().withBytesPerSecond(rate).withQueueLength(10);
        final long bound = (SECONDS + 1) * rate + rate / 16 + 2 * LENGTH;
        final Map<TrafficClass, Long> bytes = saturate(limits, APPLICATION, LEASE);
        assertTrue(bytes.get(APPLICATION) + bytes.get(LEASE) <= bound, bytes::toString);
        assertTrue(bytes.get(LEASE) >= SECONDS * rate / 4, bytes::toString);
        assertTrue(bytes.get(APPLICATION) >= SECONDS * rate * 3 / 4, bytes::toString);

        final long alone = saturate(limits, LEASE).get(LEASE);
        assertTrue(alone >= SECONDS * rate && alone <= bound, () -> "alone=" + alone);
    }

    @ParameterizedTest
    @CsvSource({
        "gossip.duty, LEASE",
        "gossip.duty.poll, LEASE",
        "gossip.dutyfree, APPLICATION",
        "gossip.view, APPLICATION",
        "orders.duty, APPLICATION",
        "'', APPLICATION"
    })
    void shouldClassifyAQueryByItsTopic(final String topic, final TrafficClass expected) {
        assertEquals(expected, TrafficClass.of(topic.getBytes(StandardCharsets.UTF_8)));
    }

    @ParameterizedTest
    @CsvSource({"false, 1", "true, 4"})
    void shouldLimitRepetitionsToTheirShare(final boolean hasBacklog, final int divisor) {
        final UnicastBudget budget = new UnicastBudget(MessageLimits.defaults());
        long repeated = 0;
        for (long ms = 0; ms <= SECONDS * 1_000; ms++) {
            while (hasBacklog && budget.hasRoom(APPLICATION, ms * NS_PER_MS)) {
                budget.charge(APPLICATION, LENGTH);
            }
            while (budget.tryReserveRepetition(LENGTH, false, ms * NS_PER_MS)) {
                budget.charge(APPLICATION, LENGTH);
                repeated += ms <= 1_000 ? 0 : LENGTH;
            }
        }
        assertEquals((SECONDS - 1) * 512_000.0 / divisor, (double) repeated, 2.0 * LENGTH);
    }
}
