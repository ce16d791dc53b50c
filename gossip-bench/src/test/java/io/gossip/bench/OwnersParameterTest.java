package io.gossip.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OwnersParameterTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 1_000, 16_384})
    void shouldRefuseOwnersWhenTheScoreWouldBeWrong(final int owners) {
        final DigestBenchmark.Pair digest = new DigestBenchmark.Pair();
        digest.owners = owners;
        assertRefused(owners, 4, digest::setUp);
        final ReplicationBenchmark.Pair replication = new ReplicationBenchmark.Pair();
        replication.owners = owners;
        assertRefused(owners, 1, replication::setUp);
        final ReplicationBenchmark.Bytes bytes = new ReplicationBenchmark.Bytes();
        bytes.owners = owners;
        assertRefused(owners, 1, bytes::setUp);
        final VisitBenchmark.Filled visit = new VisitBenchmark.Filled();
        visit.owners = owners;
        assertRefused(owners, 1, visit::setUp);
    }

    private static void assertRefused(final int owners, final int min, final Executable setUp) {
        assertEquals(
                "this benchmark does not support the number of owners, owners=" + owners + "; use a power of two from "
                        + min + " to 8192",
                assertThrows(IllegalArgumentException.class, setUp).getMessage());
    }
}
