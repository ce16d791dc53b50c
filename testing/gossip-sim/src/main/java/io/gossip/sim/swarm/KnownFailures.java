package io.gossip.sim.swarm;

import io.gossip.InvalidValueException;
import io.gossip.spi.Arguments;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;

/**
 * The seeds of a deterministic test that are known to fail, each with its cause. With this list a build can run a consecutive range of
 * seeds instead of a choice of those that pass. A listed seed must fail in the listed way, so the list cannot become outdated. Immutable.
 */
public final class KnownFailures {
    private record Failure(String symptom, String cause) {}

    private final Map<Long, Failure> bySeed;

    private KnownFailures(final Map<Long, Failure> bySeed) {
        this.bySeed = Map.copyOf(bySeed);
    }

    /** {@return the empty list} */
    public static KnownFailures none() {
        return new KnownFailures(Map.of());
    }

    /**
     * {@return this list with a further seed}
     *
     * @param symptom text that the first line of the failure's message contains
     * @param cause the defect or limit that makes the seed fail
     * @throws InvalidValueException if the seed is already listed, or a text is null or blank
     */
    public KnownFailures with(final long seed, final String symptom, final String cause) {
        if (Arguments.notNull(symptom, "symptom").isBlank()
                || Arguments.notNull(cause, "cause").isBlank()) {
            throw new InvalidValueException("a known failure needs a symptom and a cause, seed=" + seed);
        }
        final Map<Long, Failure> all = new HashMap<>(bySeed);
        if (all.put(seed, new Failure(symptom, cause)) != null) {
            throw new InvalidValueException("the seed is listed twice, seed=" + seed + "; keep one entry");
        }
        return new KnownFailures(all);
    }

    /** {@return the listed seeds in ascending order} A test should also run those that lie outside its range. */
    public LongStream seeds() {
        return bySeed.keySet().stream().mapToLong(Long::longValue).sorted();
    }

    /**
     * Runs one seed, and compares the outcome with this list.
     *
     * @param test runs a seed, and reports a violation with an {@link AssertionError}
     * @throws AssertionError if a seed fails that is not listed, or a listed seed passes or fails with another symptom
     */
    public void check(final long seed, final LongConsumer test) {
        Arguments.notNull(test, "test");
        final Failure known = bySeed.get(seed);
        try {
            test.accept(seed);
        } catch (final AssertionError e) {
            if (known == null) {
                throw e;
            }
            if (String.valueOf(e.getMessage()).lines().limit(1).noneMatch(line -> line.contains(known.symptom()))) {
                throw new AssertionError(
                        "seed " + seed + " is listed with the symptom '" + known.symptom()
                                + "', but has failed in another way: " + e.getMessage(),
                        e);
            }
            return;
        }
        if (known != null) {
            throw new AssertionError("seed " + seed + " has passed, but is listed as failing, cause='" + known.cause()
                    + "'; remove it from the list");
        }
    }
}
