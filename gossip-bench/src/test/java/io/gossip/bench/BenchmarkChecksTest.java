package io.gossip.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BenchmarkChecksTest {
    private final DigestBenchmark digests = new DigestBenchmark();

    private static DigestBenchmark.Pair digestPair(final int owners) {
        final DigestBenchmark.Pair pair = new DigestBenchmark.Pair();
        pair.owners = owners;
        pair.setUp();
        return pair;
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 128, 1_024, 8_192})
    void shouldPassTheDigestChecksWhenTheOwnersAreSupported(final int owners) {
        final DigestBenchmark.Pair pair = digestPair(owners);
        assertEquals(0, digests.compare(pair));
        assertEquals(owners, digests.sketch(pair));
        digests.make(pair);
        pair.checkRepair();
    }

    @Test
    void shouldFailTheComparisonWhenItReceivesNoDigests() {
        final DigestBenchmark.Pair pair = digestPair(128);
        pair.left.sent().clear();
        assertThrows(IllegalStateException.class, () -> digests.compare(pair));
        assertThrows(IllegalStateException.class, pair::checkRepair);
    }

    @Test
    void shouldFailTheSketchWhenItMissesOwners() {
        final DigestBenchmark.Pair pair = digestPair(128);
        pair.owners = 256;
        assertThrows(IllegalStateException.class, () -> digests.sketch(pair));
    }

    @ParameterizedTest
    @ValueSource(ints = {1_024, 8_192})
    @Tag("long")
    void shouldFailTheReplicationCheckUntilTheWritesHaveArrived(final int owners) {
        final ReplicationBenchmark.Pair pair = new ReplicationBenchmark.Pair();
        pair.owners = owners;
        pair.setUp();
        for (int i = 0; i < 2; i++) {
            pair.next();
            assertThrows(IllegalStateException.class, pair::check);
            pair.replicate();
            pair.check();
        }
    }
}
