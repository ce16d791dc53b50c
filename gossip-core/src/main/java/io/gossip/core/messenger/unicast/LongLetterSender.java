package io.gossip.core.messenger.unicast;

import io.gossip.core.membership.Member;
import io.gossip.core.membership.MemberTable;
import io.gossip.core.wire.Letter;
import io.gossip.spi.Lane;
import java.util.function.BiConsumer;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Sends the application's queries and responses that do not fit a datagram. The reliable lane retransmits by itself, so an early copy would
 * only queue behind the first. Pings on both lanes test the direct path instead, and a copy goes through a relay if they are not answered.
 * A connection can also fail after a ping, so a few late copies follow in any case. Protocol thread only.
 */
final class LongLetterSender {
    /** The wait for an ack is this fraction of the query's timeout, which leaves time to try several relays in both directions. */
    private static final int SILENCES_PER_TIMEOUT = 16;

    private static final long MIN_SILENCE_NS = 5_000_000;
    private static final long MAX_SILENCE_NS = 200_000_000;
    private static final int PINGS_PER_SILENCE = 4;

    /** A ping on the reliable lane gets longer, because it waits behind other messages and their retransmissions. */
    private static final int STREAM_SILENCES_PER_TIMEOUT = 8;

    /** Covers a ping and the opening of a connection in each direction. */
    private static final int STREAM_ROUND_TRIPS = 4;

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

        /** When the first copy through a relay is due, unless a ping on the reliable lane is answered. */
        private long detourAtNs = Long.MAX_VALUE;

        Delivery(final long timeoutNs) {
            this.timeoutNs = timeoutNs;
        }

        int copies() {
            return copies;
        }

        long detourAtNs() {
            return detourAtNs;
        }

        /** Returns the next time at which a copy may be due. An overdue detour waits for a relay instead. */
        long deadlineNs(final long nowNs) {
            return Math.min(Math.min(copyAtNs, silentAtNs), detourAtNs > nowNs ? detourAtNs : Long.MAX_VALUE);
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
        long streamPingNs = Long.MIN_VALUE;
        long streamAckNs = Long.MIN_VALUE;

        /** The first ping on the reliable lane since one was last answered. */
        long streamSilentSinceNs = Long.MAX_VALUE;
    }

    private final UnicastSender sender;
    private final MemberTable table;
    private final BiConsumer<Member, Lane> pinger;
    private final Long2ObjectHashMap<Path> paths = new Long2ObjectHashMap<>();

    LongLetterSender(final UnicastSender sender, final MemberTable table, final BiConsumer<Member, Lane> pinger) {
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

    /** Returns whether a sent letter has not taken a relay, although the reliable lane to its target is not known to work. */
    boolean mayNeedDetour(final Letter letter, final Delivery delivery) {
        final Path path = paths.get(letter.way().target());
        return delivery.detourAtNs != Long.MAX_VALUE
                && path != null
                && path.streamAckNs < delivery.sentNs - delivery.pingIntervalNs();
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
        if (!mayNeedDetour(letter, delivery)) {
            delivery.detourAtNs = Long.MAX_VALUE;
        }
        final Member relayOrNull = table.findPresent(relay);
        final boolean isDue =
                nowNs >= delivery.deadlineNs(nowNs) || (relayOrNull != null && nowNs >= delivery.detourAtNs);
        if (isDue && !sender.hasRoom(TrafficClass.APPLICATION)) {
            return false;
        }
        // The ping goes first, so that it does not wait behind the letter on a narrow link.
        if ((isDue || delivery.silentAtNs != Long.MAX_VALUE) && nowNs >= path.pingNs + delivery.pingIntervalNs()) {
            path.pingNs = nowNs;
            pinger.accept(target, target.lane());
        }
        if (isDue && delivery.copies == 0) {
            checkStream(delivery, target, path, nowNs);
        }
        if (isDue) {
            sendCopy(letter, delivery, target, relayOrNull, nowNs);
        }
        return true;
    }

    private void checkStream(final Delivery delivery, final Member target, final Path path, final long nowNs) {
        if (nowNs >= path.streamPingNs + delivery.pingIntervalNs()) {
            path.streamPingNs = nowNs;
            path.streamSilentSinceNs = Math.min(path.streamSilentSinceNs, nowNs);
            pinger.accept(target, Lane.RELIABLE);
        }
        final long waitNs = Math.max(
                Math.max(
                        MIN_SILENCE_NS,
                        Math.min(FIRST_COPY_INTERVAL_NS, delivery.timeoutNs / STREAM_SILENCES_PER_TIMEOUT)),
                STREAM_ROUND_TRIPS * target.link().baseRoundTripNs());
        delivery.detourAtNs =
                Math.max(nowNs + UnicastSender.RETRY_NS, Math.min(nowNs, path.streamSilentSinceNs) + waitNs);
    }

    private void sendCopy(
            final Letter letter,
            final Delivery delivery,
            final Member target,
            final Member relayOrNull,
            final long nowNs) {
        final boolean wantsRelay =
                nowNs >= Math.min(delivery.silentAtNs, delivery.detourAtNs) || delivery.copies % 2 == 1;
        final boolean isRelayed = wantsRelay && relayOrNull != null;
        if (wantsRelay) {
            // A responder learns of a relay from a relayed poll, which arrives after the direct one.
            delivery.detourAtNs = isRelayed ? Long.MAX_VALUE : nowNs;
        }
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

    /** Notes the ack of a ping on that lane, which proves that the direct path works in both directions. */
    void onAck(final long memberHash, final Lane lane, final long nowNs) {
        final Path path = paths.get(memberHash);
        if (path != null) {
            path.ackNs = nowNs;
            if (lane == Lane.RELIABLE) {
                path.streamAckNs = nowNs;
                path.streamSilentSinceNs = Long.MAX_VALUE;
            }
        }
    }

    void onRemoved(final long memberHash) {
        paths.remove(memberHash);
    }
}
