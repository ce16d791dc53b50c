package io.gossip.bench;

/** A benchmark that does not do what it says is worth nothing. */
final class BenchmarkChecks {
    private BenchmarkChecks() {}

    static void equal(final long expected, final long actual, final String what) {
        if (expected != actual) {
            throw new IllegalStateException(
                    "the benchmark produced an unexpected result, " + what + "=" + actual + " expected=" + expected);
        }
    }

    /**
     * Refuses a number of owners that would distort the score. JMH divides the time by a constant number of operations, so the passes
     * over all owners must add up to exactly that number.
     *
     * @param min the fewest owners that the benchmark can run with, a power of two
     * @param perInvocation the owners that one invocation processes, a power of two
     */
    static void requireWholePasses(final int owners, final int min, final int perInvocation) {
        if (owners < min || perInvocation % owners != 0) {
            throw new IllegalArgumentException("this benchmark does not support the number of owners, owners=" + owners
                    + "; use a power of two from " + min + " to " + perInvocation);
        }
    }
}
