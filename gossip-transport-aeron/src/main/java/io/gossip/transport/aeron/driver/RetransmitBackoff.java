package io.gossip.transport.aeron.driver;

import java.util.concurrent.TimeUnit;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Slows down the retransmission of a frame that is lost again and again, for example because it is too long for the path. Aeron would
 * resend a whole window every 10 ms.
 *
 * <p>A wide publication has long gaps when its link suddenly narrows. The receiver sends a NAK for the whole rest of a gap whenever a frame
 * arrives, and the duplicates would fill the link. Its gaps are therefore repaired in bursts, one at a time. Not thread-safe.
 */
final class RetransmitBackoff {
    /** Random loss is repaired within this time, and is not delayed. */
    private static final long GRACE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long MAX_DELAY_NS = TimeUnit.SECONDS.toNanos(1);

    private static final int MAX_BURST_LENGTH = 32 << 10;
    /** Exceeds the longest frame that a publication with the default term length allows. */
    private static final int MIN_BURST_LENGTH = 9 << 10;

    private static final int BURST_GROWTH_LENGTH = 256;

    /** A burst counts as lost when its gap has not moved for this long. That allows for a long link with a full queue. */
    private static final long BURST_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final Int2ObjectHashMap<Gap> gapsBySession = new Int2ObjectHashMap<>();

    private static final class Gap {
        int termId;
        int termOffset = -1;
        long firstNakNs;
        long nextRetransmitNs;
        /** The frames that start below this offset were part of the last burst in this term. */
        int burstEnd;

        int burstLength = MAX_BURST_LENGTH;
        boolean isWide;
        int mtu;
    }

    void add(final int sessionId) {
        gapsBySession.put(sessionId, new Gap());
    }

    void onWide(final int sessionId, final int mtu) {
        final Gap gap = gapsBySession.get(sessionId);
        if (gap != null) {
            gap.isWide = true;
            gap.mtu = mtu;
        }
    }

    void remove(final int sessionId) {
        gapsBySession.remove(sessionId);
    }

    /** Returns how many of the bytes of a NAK to retransmit now. The delay is half the age of the gap, so it grows exponentially. */
    int lengthToRetransmit(
            final int sessionId, final int termId, final int termOffset, final int length, final long nowNs) {
        final Gap gap = gapsBySession.get(sessionId);
        if (gap == null) {
            return length;
        }
        if (gap.termId != termId || gap.termOffset != termOffset) {
            gap.burstEnd = gap.termId == termId ? gap.burstEnd : 0;
            gap.termId = termId;
            gap.termOffset = termOffset;
            gap.firstNakNs = nowNs;
            gap.nextRetransmitNs = termOffset < gap.burstEnd ? nowNs + BURST_TIMEOUT_NS : nowNs;
        }
        if (nowNs - gap.nextRetransmitNs < 0) {
            return 0;
        }
        final long ageNs = nowNs - gap.firstNakNs;
        final long delayNs = ageNs < GRACE_NS ? 0 : Math.min(ageNs / 2, MAX_DELAY_NS);
        if (!gap.isWide) {
            gap.nextRetransmitNs = nowNs + delayNs;
            return length;
        }
        gap.nextRetransmitNs = nowNs + Math.max(delayNs, BURST_TIMEOUT_NS);
        return beginBurst(gap, length);
    }

    private static int beginBurst(final Gap gap, final int gapLength) {
        // A single lost frame is put down to random loss, and a longer gap in a burst to the link's queue.
        final boolean hasOverflowed = gap.termOffset < gap.burstEnd && gapLength > gap.mtu;
        gap.burstLength = hasOverflowed
                ? Math.max(MIN_BURST_LENGTH, gap.burstLength / 4 * 3)
                : Math.min(MAX_BURST_LENGTH, gap.burstLength + BURST_GROWTH_LENGTH);
        // Aeron resends only whole frames, so it omits one that crosses the limit.
        gap.burstEnd = gap.termOffset + (gapLength > gap.burstLength ? gap.burstLength - gap.mtu + 1 : gapLength);
        return Math.min(gapLength, gap.burstLength);
    }
}
