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
}
