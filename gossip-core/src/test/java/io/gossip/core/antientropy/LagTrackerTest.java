package io.gossip.core.antientropy;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.finding.FindingCode;
import io.gossip.core.finding.Findings;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Parts;
import io.gossip.store.ChunkBuffer;
import io.gossip.store.ChunkFlags;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LagTrackerTest {
    private static final long OWNER = Cluster.hash(1);
    private static final long NONCE = 7;
    private static final long VISIBLE = 18;

    private final Parts parts = new Parts().withMembers(3);
    private final Findings findings = new Findings();
    private final LagTracker lags = new LagTracker(
            Exchange.partsOf(parts),
            new Pulls(parts.store.replica(), parts.outbox, Exchange.TICK_NS, Parts.MAX_MEMBERS),
            findings,
            owner -> false,
            nowNs -> false);

    @BeforeEach
    void loadRecord() {
        final ChunkBuffer record = ChunkBuffer.unlimited()
                .begin(OWNER, Cluster.FIRST_COUNTER, NONCE, 0, VISIBLE, 0, ChunkFlags.RESET)
                .set(VISIBLE, "key", new byte[1]);
        record.end(VISIBLE);
        parts.store.replica().merge(record);
    }

    private void report(final long version, final int second) {
        lags.onOwnVersion(OWNER, Cluster.FIRST_COUNTER, NONCE, version, TimeUnit.SECONDS.toNanos(second));
    }

    private boolean isBehindAt(final int second) {
        lags.update(TimeUnit.SECONDS.toNanos(second));
        return findings.has(FindingCode.REPLICA_BEHIND);
    }

    @Test
    void shouldKeepReportingALagWhenAStalledStreamDeliversOnlyOldPings() {
        lags.onDelayedVersion(OWNER, Cluster.FIRST_COUNTER, NONCE, VISIBLE + 5, 0);
        for (int second = 1; second <= 20; second++) {
            lags.onDelayedVersion(OWNER, Cluster.FIRST_COUNTER, NONCE, VISIBLE, TimeUnit.SECONDS.toNanos(second));
        }

        assertTrue(isBehindAt(20));
    }

    @Test
    void shouldKeepReportingALagWhenDelayedPingsCarryAnEarlierVersion() {
        report(VISIBLE + 5, 0);
        assertTrue(isBehindAt(10));

        report(VISIBLE, 20);
        report(VISIBLE, 20);
        assertTrue(isBehindAt(20));

        report(VISIBLE + 5, 30);
        report(VISIBLE, 40);
        assertTrue(isBehindAt(40));
    }

    @Test
    void shouldReportNoLagWhenTheOwnerKeepsContradictingAForgedVersion() {
        report(Long.MAX_VALUE, 0);
        for (int second = 1; second <= 20; second++) {
            report(VISIBLE, second);
            assertFalse(isBehindAt(second), "second=" + second);
        }
    }
}
