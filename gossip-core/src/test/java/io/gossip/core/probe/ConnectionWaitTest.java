package io.gossip.core.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.core.fixture.Cluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A member's silence is no evidence while the transport is opening its connections. */
class ConnectionWaitTest extends FailureDetectorCase {
    /** The probe takes a second. In the second row, the ack would still be under way when it ends. */
    @ParameterizedTest
    @CsvSource({"0, 0, 1", "0, 990, 0", "900, 2000, 0"})
    void shouldLeaveAProbeToTheCheckWhenItHasWaitedForAConnection(
            final long fromMs, final long untilMs, final int suspects) {
        final Prober prober = detector.prober();
        final long startMs = prober.deadlineNs() / Cluster.MS + 1;
        for (long ageMs = 0; ageMs <= 1_000; ageMs++) {
            nowMs = startMs + ageMs;
            parts.transport.setConnecting(ageMs >= fromMs && ageMs < untilMs);
            parts.outbox.at(nowNs());
            if (prober.deadlineNs() <= nowNs()) {
                prober.run(nowNs());
            }
        }

        assertEquals(suspects, parts.table.suspects().size());
    }

    @ParameterizedTest
    @CsvSource({"0, 900", "2050, 2900", "60000, 5900"})
    void shouldExtendACheckByTheWaitForAtMostFiveSeconds(final long untilMs, final long suspectedAtMs) {
        verifier.onUnanswered(suspect, 0);
        while (suspect.suspicion() == null && nowMs < 60_000) {
            final long stepMs = verifier.deadlineNs() / Cluster.MS;
            parts.transport.setConnecting(stepMs < untilMs);
            runUntil(stepMs);
            answerAllBut(suspect);
        }

        assertEquals(suspectedAtMs, nowMs);
    }

    /** The ping is then answered as soon as the connections are open, and it tells a suspect of its suspicion. */
    @Test
    void shouldSendAPingBeforeItWaits() {
        parts.transport.setConnecting(true);

        accuse(suspect);
        runUntil(0);

        assertEquals(
                1,
                parts.transport.take().stream()
                        .filter(packet -> packet.destination().equals(suspect.address()))
                        .count());
    }
}
