package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.InvalidValueException;
import io.gossip.sim.swarm.KnownFailures;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;

/** Tests how the outcome of a seed is compared with the list of known failures. */
class KnownFailuresTest {
    private final KnownFailures known = KnownFailures.none().with(9, "has not advanced", "a slow link");

    private static LongConsumer failingWith(final AssertionError error) {
        return seed -> {
            throw error;
        };
    }

    @Test
    void shouldPassWhenTheOutcomeIsAsListed() {
        assertDoesNotThrow(() -> known.check(8, seed -> {}));
        assertDoesNotThrow(() -> known.check(9, failingWith(new AssertionError("n1 has not advanced for 6 s"))));
    }

    @Test
    void shouldRethrowWhenAnUnlistedSeedFails() {
        final AssertionError error = new AssertionError("n1 has not advanced");

        assertSame(error, assertThrows(AssertionError.class, () -> known.check(8, failingWith(error))));
    }

    @Test
    void shouldFailWhenAListedSeedPasses() {
        final String message = assertThrows(AssertionError.class, () -> known.check(9, seed -> {}))
                .getMessage();

        assertTrue(message.contains("seed 9 has passed") && message.contains("a slow link"), message);
    }

    @Test
    void shouldFailWhenAListedSeedFailsInAnotherWay() {
        final LongConsumer test = failingWith(new AssertionError("a write is lost\n  n1 has not advanced"));

        final String message =
                assertThrows(AssertionError.class, () -> known.check(9, test)).getMessage();

        assertTrue(message.contains("another way: a write is lost"), message);
    }

    @Test
    void shouldRefuseAnEntryWhenItIsRepeatedOrHasNoCause() {
        assertThrows(InvalidValueException.class, () -> known.with(9, "symptom", "cause"));
        assertThrows(InvalidValueException.class, () -> known.with(10, "symptom", " "));
    }
}
