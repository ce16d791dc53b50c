package io.gossip.core.messenger.unicast;

import io.gossip.core.membership.Member;
import io.gossip.core.membership.MemberTable;
import io.gossip.core.wire.Letter;
import java.util.function.Consumer;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Sends the application's queries and responses that do not fit a datagram. The reliable lane retransmits by itself, so an early copy would
 * only queue behind the first. Pings test the direct path instead, and a copy goes through a relay if they are not answered. A connection
 * can also fail while pings pass, so a few late copies follow in any case. Protocol thread only.
 */
final class LongLetterSender {
    /** The wait for an ack is this fraction of the query's timeout, which leaves time to try several relays in both directions. */
    private static final int SILENCES_PER_TIMEOUT = 16;

    private static final long MIN_SILENCE_NS = 5_000_000;
    private static final long MAX_SILENCE_NS = 200_000_000;
    private static final int PINGS_PER_SILENCE = 4;

    /** The first copy, one through a relay, and another direct one. */
    private static final int COPIES_PER_TIMEOUT = 3;

    private static final long FIRST_COPY_INTERVAL_NS = 2_000_000_000;
    private static final int MAX_DOUBLINGS = 3;

    /** The retransmission state of one letter. */
    static final class Delivery {
        private final long timeoutNs;
        private int copies;
        private long sentNs;
        private long copyAtNs = Long.MIN_VALUE;

        /** When the direct path counts as cut unless an ack has arrived. */
        private long silentAtNs = Long.MAX_VALUE;

        Delivery(final long timeoutNs) {
            this.timeoutNs = timeoutNs;
        }

        int copies() {
            return copies;
        }

        /** Returns the next time at which a copy may be due. */
        long deadlineNs() {
            return Math.min(copyAtNs, silentAtNs);
        }

        private long silenceNs() {
            return Math.max(MIN_SILENCE_NS, Math.min(MAX_SILENCE_NS, timeoutNs / SILENCES_PER_TIMEOUT));
        }

        private long pingIntervalNs() {
            return silenceNs() / PINGS_PER_SILENCE;
        }
    }

    /** The last ping to a member and its last ack, which all letters to that member share. */
    private static final class Path {
        long pingNs = Long.MIN_VALUE;
        long ackNs = Long.MIN_VALUE;
    }

    private final UnicastSender sender;
    private final MemberTable table;
    private final Consumer<Member> pinger;
    private final Long2ObjectHashMap<Path> paths = new Long2ObjectHashMap<>();

    LongLetterSender(final UnicastSender sender, final MemberTable table, final Consumer<Member> pinger) {
        this.sender = sender;
        this.table = table;
        this.pinger = pinger;
    }

    /** Leases are excluded, because a poll has no topic that would lead it to their server. */
    boolean isLong(final Letter letter, final TrafficClass traffic) {
        return traffic == TrafficClass.APPLICATION
                && letter.way().source() != letter.way().target()
                && !sender.fitsDatagram(letter);
    }

    /**
     * Sends a copy of the letter if one is due. Returns false only if the budget is used up.
     *
     * @param relay the hash of a member that can forward it, or 0
     */
    boolean trySendIfDue(final Letter letter, final Delivery delivery, final long relay, final long nowNs) {
        final Member target = table.find(letter.way().target());
        if (target == null) {
            delivery.copyAtNs = Long.MAX_VALUE;
            delivery.silentAtNs = Long.MAX_VALUE;
            return true;
        }
        final Path path = paths.computeIfAbsent(target.hash(), hash -> new Path());
        if (path.ackNs >= delivery.sentNs - delivery.pingIntervalNs()
                && !target.link().areStreamsLost(nowNs)) {
            delivery.silentAtNs = Long.MAX_VALUE;
        }
        final boolean isDue = nowNs >= delivery.deadlineNs();
        if (isDue && !sender.hasRoom(TrafficClass.APPLICATION)) {
            return false;
        }
        // The ping goes first, so that it does not wait behind the letter on a narrow link.
        if ((isDue || delivery.silentAtNs != Long.MAX_VALUE) && nowNs >= path.pingNs + delivery.pingIntervalNs()) {
            path.pingNs = nowNs;
            pinger.accept(target);
        }
        if (isDue) {
            sendCopy(letter, delivery, target, table.findPresent(relay), nowNs);
        }
        return true;
    }

    private void sendCopy(
            final Letter letter,
            final Delivery delivery,
            final Member target,
            final Member relayOrNull,
            final long nowNs) {
        final boolean isRelayed = relayOrNull != null && (nowNs >= delivery.silentAtNs || delivery.copies % 2 == 1);
        final boolean isAccepted = sender.send(letter, TrafficClass.APPLICATION, isRelayed ? relayOrNull : target);
        final boolean isKnownCut = target.link().isRelayed() || target.link().areStreamsLost(nowNs);
        final int doublings = Math.min(MAX_DOUBLINGS, delivery.copies);
        final long silenceNs = Math.max(
                delivery.silenceNs() << Math.max(0, doublings - 1),
                target.link().baseRoundTripNs() * 3 / 2);
        final long intervalNs = Math.min(FIRST_COPY_INTERVAL_NS << doublings, delivery.timeoutNs / COPIES_PER_TIMEOUT);
        delivery.silentAtNs = nowNs + (isKnownCut && delivery.copies == 0 ? UnicastSender.RETRY_NS : silenceNs);
        delivery.copyAtNs =
                nowNs + (isAccepted ? Math.max(2 * silenceNs, intervalNs) : UnicastSender.RETRY_NS << doublings);
        delivery.sentNs = nowNs;
        delivery.copies++;
    }

    /** Notes an ack of any ping, which proves that the direct path works in both directions. */
    void onAck(final long memberHash, final long nowNs) {
        final Path path = paths.get(memberHash);
        if (path != null) {
            path.ackNs = nowNs;
        }
    }

    void onRemoved(final long memberHash) {
        paths.remove(memberHash);
    }
}
