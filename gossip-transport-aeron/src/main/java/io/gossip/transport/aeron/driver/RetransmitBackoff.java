package io.gossip.transport.aeron.driver;

import java.util.concurrent.TimeUnit;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Slows down the retransmission of a frame that is lost again and again, for example because it is too long for the path. Aeron would
 * resend a whole window every 10 ms. Not thread-safe.
 */
final class RetransmitBackoff {
    /** Random loss is repaired within this time, and is not delayed. */
    private static final long GRACE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long MAX_DELAY_NS = TimeUnit.SECONDS.toNanos(1);

    private final Int2ObjectHashMap<Gap> gapsBySession = new Int2ObjectHashMap<>();

    private static final class Gap {
        int termId;
        int termOffset = -1;
        long firstNakNs;
        long nextRetransmitNs;
    }

    void add(final int sessionId) {
        gapsBySession.put(sessionId, new Gap());
    }

    void remove(final int sessionId) {
        gapsBySession.remove(sessionId);
    }

    /** Returns whether to act on a NAK. The delay is half the age of the gap, so it grows exponentially. */
    boolean shouldRetransmit(final int sessionId, final int termId, final int termOffset, final long nowNs) {
        final Gap gap = gapsBySession.get(sessionId);
        if (gap == null) {
            return true;
        }
        if (gap.termId != termId || gap.termOffset != termOffset) {
            gap.termId = termId;
            gap.termOffset = termOffset;
            gap.firstNakNs = nowNs;
        } else if (nowNs - gap.nextRetransmitNs < 0) {
            return false;
        }
        final long ageNs = nowNs - gap.firstNakNs;
        gap.nextRetransmitNs = ageNs < GRACE_NS ? nowNs : nowNs + Math.min(ageNs / 2, MAX_DELAY_NS);
        return true;
    }
}
