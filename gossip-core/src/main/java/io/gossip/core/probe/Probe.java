package io.gossip.core.probe;

import io.gossip.Incarnation;
import io.gossip.core.membership.Member;

/** State of the {@link Prober}'s current probe. The instance is reused, so probing allocates nothing. Protocol thread only. */
final class Probe {
    /** Datagram pings per probe. Each has its own sequence number, so every ack gives an unambiguous round trip. */
    static final int MAX_DATAGRAMS = 8;
    /** The largest value of {@code indirectProbes}. */
    static final int MAX_RELAYS = 16;
    /** A hash that no member has. */
    static final long NOBODY = 0;

    /** The target's hash. Its {@code Member} may be removed or replaced during the probe. */
    long target;
    /** The target's incarnation at the start of the probe. */
    Incarnation incarnation;
    /** Sequence number of the first ping, which the relays use too. */
    int sequence;
    /** The end of the probe interval. */
    long endNs;
    /** When to start the indirect probe if no ack has arrived. */
    long indirectAtNs;

    /** The hash of the target or relay that sent the first ack. */
    long answeredBy;

    boolean isAnswered;
    boolean isDatagramAnswered;
    boolean isReliableSent;
    boolean isReliableAnswered;
    /** Whether the pings were waiting for a connection when the indirect phase began. */
    boolean wasConnecting;

    final long[] sentNs = new long[MAX_DATAGRAMS];
    int datagrams;
    /** Hashes of the relays, with {@link #NOBODY} in place of each that has sent a nack. */
    final long[] relays = new long[MAX_RELAYS];

    int relayCount;
    private int nacks;
    private long lastSentNs;
    private boolean isIndirect;
    private long indirectEndNs;
    private boolean isPostponed;

    void start(final Member targetOrNull, final int firstSequence, final long nowNs, final long intervalNs) {
        target = targetOrNull == null ? NOBODY : targetOrNull.hash();
        incarnation = targetOrNull == null ? null : targetOrNull.incarnation();
        sequence = firstSequence;
        endNs = nowNs + intervalNs;
        indirectAtNs = endNs;
        indirectEndNs = endNs;
        datagrams = 0;
        relayCount = 0;
        nacks = 0;
        isIndirect = false;
        isAnswered = false;
        isDatagramAnswered = false;
        isReliableSent = false;
        isReliableAnswered = false;
        wasConnecting = false;
        isPostponed = false;
    }

    /** Returns the index of this probe's ping with that sequence number, or -1. */
    int attemptOf(final int number) {
        final int attempt = number - sequence;
        return target != NOBODY && attempt >= 0 && attempt < Math.max(1, datagrams) ? attempt : -1;
    }

    /** Returns whether the probe is unanswered and has not timed out. */
    boolean isPending(final long nowNs) {
        return target != NOBODY && !isAnswered && (!isIndirect || nowNs < indirectEndNs);
    }

    /** Returns whether the indirect phase has started. */
    boolean isIndirect() {
        return isIndirect;
    }

    boolean isIndirectDue(final long nowNs) {
        return !isIndirect && nowNs >= indirectAtNs;
    }

    /** Returns when to retransmit, start the indirect probe or time out, whichever comes first. */
    long deadlineNs(final long retransmitNs) {
        final long phaseEndNs = isIndirect ? indirectEndNs : indirectAtNs;
        return datagrams > 0 && datagrams < MAX_DATAGRAMS
                ? Math.min(phaseEndNs, lastSentNs + retransmitNs)
                : phaseEndNs;
    }

    void onDatagramSent(final long nowNs) {
        sentNs[datagrams++] = nowNs;
        lastSentNs = nowNs;
    }

    void onIndirectStarted(final long nowNs, final long untilNs) {
        lastSentNs = nowNs;
        isIndirect = true;
        indirectEndNs = untilNs;
        isPostponed = false;
    }

    boolean hasRelay(final long relay) {
        for (int i = 0; i < relayCount; i++) {
            if (relays[i] == relay) {
                return true;
            }
        }
        return false;
    }

    void onNack(final long relay) {
        nacks++;
        for (int i = 0; i < relayCount; i++) {
            relays[i] = relays[i] == relay ? NOBODY : relays[i];
        }
    }

    int missingNacks() {
        return Math.max(0, relayCount - nacks);
    }

    /** Extends an unanswered probe, at most once in its direct phase and once in its indirect phase. */
    boolean tryPostpone(final long stallNs) {
        if (target == NOBODY || isAnswered || isPostponed) {
            return false;
        }
        isPostponed = true;
        endNs += stallNs;
        indirectAtNs += stallNs;
        indirectEndNs += stallNs;
        return true;
    }
}
