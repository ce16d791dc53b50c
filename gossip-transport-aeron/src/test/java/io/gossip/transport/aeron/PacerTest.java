package io.gossip.transport.aeron;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sends messages of 500 kB over a link in virtual time, each after the previous one has been read. */
class PacerTest {
    private static final int PIECE = Route.SAFE_DATAGRAM_LENGTH;
    private static final int MESSAGE = 412 * PIECE;
    private static final long MS = 1_000_000;

    private final Pacer pacer = new Pacer();
    private long nowNs = 1_000 * MS;
    private long position;
    private long longestQueueNs;

    private record Report(long position, long arrivalNs) {}

    /** Returns the share of the link's rate at which the message was delivered. */
    private double transfer(final long roundTripNs, final int mbit) {
        final Queue<Report> reports = new ArrayDeque<>();
        final long startNs = nowNs;
        final long end = position + MESSAGE;
        long read = position;
        long linkFreeNs = nowNs;
        longestQueueNs = 0;
        pacer.onBaseRoundTrip(roundTripNs);
        for (; read < end; nowNs += MS) {
            while (!reports.isEmpty() && reports.peek().arrivalNs() <= nowNs) {
                read = reports.remove().position();
                pacer.onProgress(read, nowNs);
            }
            while (position < end && pacer.allows(position - read, nowNs)) {
                position += PIECE;
                pacer.onSent(position, PIECE, nowNs);
                linkFreeNs = Math.max(linkFreeNs, nowNs) + PIECE * 8_000L / mbit;
                longestQueueNs = Math.max(longestQueueNs, linkFreeNs - nowNs);
                reports.add(new Report(position, linkFreeNs + roundTripNs));
            }
        }
        return MESSAGE * 8_000.0 / mbit / (nowNs - startNs - roundTripNs);
    }

    @ParameterizedTest
    @CsvSource({"40, 100", "150, 100", "80, 10", "300, 10", "80, 2"})
    void shouldFillTheLinkAndKeepItsQueueShort(final int roundTripMs, final int mbit) {
        final long ordinaryBurstNs = (Pacer.ORDINARY_WINDOW_LENGTH + PIECE) * 8_000L / mbit;
        for (int i = 0; i < 10; i++) {
            final double share = transfer(roundTripMs * MS, mbit);

            assertTrue(i < 2 || share > 0.9, "share=" + share);
            assertTrue(longestQueueNs <= Math.max(ordinaryBurstNs, 25 * MS), "queueNs=" + longestQueueNs);
        }
    }

    @Test
    void shouldFollowALinkThatSlowsDownAndRecovers() {
        for (final int mbit : new int[] {100, 10, 100}) {
            for (int i = 0; i < 3; i++) {
                transfer(80 * MS, mbit);
            }

            assertTrue(transfer(80 * MS, mbit) > 0.9);
            assertTrue(longestQueueNs <= 30 * MS, "queueNs=" + longestQueueNs);
        }
    }
}
