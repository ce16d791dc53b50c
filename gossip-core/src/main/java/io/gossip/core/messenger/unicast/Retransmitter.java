package io.gossip.core.messenger.unicast;

import io.gossip.core.membership.Member;
import io.gossip.core.probe.TimedPing;
import io.gossip.core.send.ProtocolContext;
import io.gossip.core.task.TimedTask;
import io.gossip.core.wire.Letter;
import io.gossip.spi.Lane;
import java.util.concurrent.TimeUnit;

/**
 * Decides when a query or response is sent again. A late receipt alone says little, because the letter may be waiting in front of a
 * narrow link, where a copy would only lengthen the queue. The lane is therefore pinged, and a copy is sent in three cases:
 *
 * <ul>
 *   <li><b>Loss.</b> Something that was sent later has arrived, and there is still no receipt. The copy goes directly, through a relay,
 *       or both ways.
 *   <li><b>Silence.</b> Nothing arrives on the lane. The copy goes through a relay. If the peer is not heard on any other path either,
 *       or the path is congested, only one letter at a time is repeated. The first copy of a letter is exempt unless there is a queue.
 *   <li><b>Speculation.</b> The letter is small, the path shows no queue, and the {@link RetryCredit} allows a copy before there is evidence.
 * </ul>
 *
 * <p>All copies and pings are charged to the repetitions' share of the {@link UnicastBudget}. Protocol thread only.
 */
final class Retransmitter {
    static final long MIN_WAIT_NS = 5_000_000;
    static final long MAX_WAIT_NS = 1_000_000_000;

    /** A response that is sent within this time also serves as the receipt of its query. */
    static final long RECEIPT_DELAY_NS = 2_000_000;

    private static final long TOLERANCE_NS = 500_000;

    /** A path with a longer queue is congested. No more is added to the first wait, so that a pause of the peer does not delay later repairs. */
    private static final long MAX_QUEUEING_NS = 100_000_000;

    private static final int MAX_SPECULATIVE_LENGTH = 8 << 10;

    /** Long letters that are sent within this time share the pings that precede them. */
    private static final long MAX_LEAD_NS = 50_000_000;

    private static final long MAX_PATH_SILENCE_NS = 200_000_000;
    private static final long MAX_STREAM_SILENCE_NS = 2_000_000_000;

    /** Covers a ping and the opening of a connection in each direction. */
    private static final int STREAM_ROUND_TRIPS = 4;

    /** Applies instead if the timeout would otherwise leave no time for a relay. */
    private static final int URGENT_ROUND_TRIPS = 3;

    private static final int MAX_DOUBLINGS = 3;

    private final ProtocolContext context;
    private final UnicastSender sender;
    private final TimerQueue timers;
    private final long maxFirstWaitNs;
    private final RetryCredit credit = new RetryCredit();

    Retransmitter(
            final ProtocolContext context,
            final UnicastSender sender,
            final TimerQueue timers,
            final long maxFirstWaitNs) {
        this.timers = timers;
        this.context = context;
        this.sender = sender;
        this.maxFirstWaitNs = maxFirstWaitNs;
    }

    /** Returns the retransmission timeout that follows from the probes of a member. */
    long probeTimeoutNs(final Member memberOrNull) {
        return memberOrNull == null ? MAX_WAIT_NS : memberOrNull.link().timeoutNs(MIN_WAIT_NS, maxFirstWaitNs);
    }

    /** Makes the first transmission of an application's letter, and sets its timer for the first {@link #check}. */
    void send(final Delivery delivery, final Letter letter, final long nowNs) {
        final Member member = context.table().find(delivery.peer.hash);
        delivery.firstSentNs = nowNs;
        delivery.lastSentNs = nowNs;
        onDirectTransmission(delivery, letter, nowNs);
        if (member == null) {
            return;
        }
        delivery.waitNs = firstWaitNs(delivery, member) + TimeUnit.MICROSECONDS.toNanos(letter.spreadUs());
        final long checkNs = Math.min(delivery.endNs, nowNs + delivery.waitNs);
        timers.schedule(delivery, checkNs);
        if (delivery.isLong) {
            // These pings go first, so that they test the path without waiting behind the letter.
            ping(delivery.peer, member, false, leadNs(delivery), nowNs);
            ping(delivery.peer, member, true, leadNs(delivery), nowNs);
            final long silentAtNs = Math.max(nowNs + MIN_WAIT_NS, silentAtNs(delivery, member, nowNs));
            timers.schedule(delivery, Math.min(checkNs, silentAtNs));
        }
        delivery.isRefused = !sender.send(letter, TrafficClass.APPLICATION);
        credit.onFirstTransmission(letter.value().length);
    }

    private void onDirectTransmission(final Delivery delivery, final Letter letter, final long nowNs) {
        delivery.isLong = sender.isLong(letter);
        delivery.directSentNs = nowNs;
        delivery.overtakenNs = TimedTask.NEVER;
    }

    private long firstWaitNs(final Delivery delivery, final Member member) {
        final long probedNs = Math.max(
                member.link().answerNs(0, maxFirstWaitNs), member.link().baseRoundTripNs());
        final long roundTripNs = Math.max(probedNs, delivery.lane().timeoutNs(probedNs + MAX_QUEUEING_NS));
        return Math.max(MIN_WAIT_NS, roundTripNs + TOLERANCE_NS + (delivery.isLong ? 0 : RECEIPT_DELAY_NS));
    }

    /** Sends a copy of an unconfirmed letter if one is due, and returns the time for the next check. */
    long check(final Delivery delivery, final long nowNs) {
        final Member member = context.table().findPresent(delivery.peer.hash);
        if (member == null) {
            return nowNs + MAX_WAIT_NS;
        }
        final LaneMonitor lane = delivery.lane();
        final boolean isOvertaken = lane.provenNs() > delivery.directSentNs;
        if (isOvertaken) {
            delivery.overtakenNs = Math.min(delivery.overtakenNs, nowNs);
        }
        final long dueNs = isOvertaken ? lostAtNs(delivery, member) : silentAtNs(delivery, member, nowNs);
        final boolean hasBudget = sender.mayRepeat(delivery.isLong);
        final boolean isCopied = hasBudget
                && ((isOvertaken && nowNs >= dueNs)
                        ? tryRepairLoss(delivery, member, nowNs)
                        : tryCopyAfterWait(delivery, member, nowNs >= dueNs, nowNs));
        if (isCopied) {
            delivery.copies++;
            delivery.lastSentNs = nowNs;
            delivery.waitNs = Math.min(MAX_WAIT_NS, 2 * delivery.waitNs);
        }
        if (!isOvertaken) {
            final long intervalNs = Math.max(firstWaitNs(delivery, member) / 2, recheckNs(lane.silentForNs(nowNs) / 2));
            ping(delivery.peer, member, delivery.isLong, intervalNs, nowNs);
            ping(delivery.peer, member, false, intervalNs, nowNs);
        }
        if (!hasBudget && delivery.isLong && delivery.copies == 0 && nowNs >= dueNs) {
            // With a growing interval, younger letters would take the budget each time that it refills.
            return nowNs + UnicastSender.RETRY_NS;
        }
        final long nextNs = Math.min(ifAfter(dueNs, nowNs), ifAfter(delivery.lastSentNs + delivery.waitNs, nowNs));
        // An old letter has the least time left, so it must not be the last to notice the end of an outage.
        return Math.min(nextNs, nowNs + recheckNs(Math.min(nowNs - delivery.firstSentNs, delivery.endNs - nowNs)));
    }

    private static long ifAfter(final long timeNs, final long nowNs) {
        return timeNs > nowNs ? timeNs : TimedTask.NEVER;
    }

    private boolean tryRepairLoss(final Delivery delivery, final Member member, final long nowNs) {
        if (!delivery.isMissingAfter(delivery.overtakenNs)) {
            return false;
        }
        final Letter letter = delivery.toLetter(nowNs);
        delivery.losses++;
        // The path may carry pings, but not the reply, or no packets of this length. An older release merely withholds
        // the first receipt of a short letter. Long copies are expensive, so they take the two ways in turn.
        final boolean wantsRelay =
                delivery.isLong ? delivery.losses % 2 == 1 : delivery.losses > 1 || Peer.isCurrent(member);
        final Member relay = wantsRelay && (delivery.losses > 1 || !isCongested(delivery.peer, member, nowNs))
                ? relayOrNull(delivery)
                : null;
        if (relay == null || !delivery.isLong) {
            copyDirectly(delivery, letter, member, nowNs);
        }
        copyThrough(relay, delivery, letter);
        return true;
    }

    private boolean tryCopyAfterWait(
            final Delivery delivery, final Member member, final boolean isSilent, final long nowNs) {
        final boolean hasWaited = nowNs >= delivery.lastSentNs + delivery.waitNs;
        if (!hasWaited && !(isSilent && delivery.isLong && delivery.copies == 0)) {
            return false;
        }
        final Letter letter = delivery.toLetter(nowNs);
        if (!mayCopy(delivery, member, letter.value().length, isSilent, nowNs)) {
            return tryResendRefused(delivery, letter, member, nowNs);
        }
        final Member relay = relayOrNull(delivery);
        copyThrough(relay, delivery, letter);
        if (delivery.isLong) {
            // The reliable lane retransmits by itself, so a direct copy would only wait behind the original.
            return relay != null || tryResendRefused(delivery, letter, member, nowNs);
        }
        final boolean isCut = member.link().isRelayed()
                || (isSilent && delivery.peer.copyConfirmedNs >= delivery.lane().silentSinceNs());
        if (relay == null || delivery.copies > 0 || !isCut) {
            copyDirectly(delivery, letter, member, nowNs);
        }
        return true;
    }

    private boolean tryResendRefused(
            final Delivery delivery, final Letter letter, final Member member, final long nowNs) {
        if (!delivery.isRefused) {
            return false;
        }
        copyDirectly(delivery, letter, member, nowNs);
        return !delivery.isRefused;
    }

    private boolean mayCopy(
            final Delivery delivery, final Member member, final int length, final boolean isSilent, final long nowNs) {
        // An older release's poll says nothing about a long copy that was still on its way.
        final long arrivalNs = delivery.lastSentNs
                + (delivery.isLong ? STREAM_ROUND_TRIPS * member.link().baseRoundTripNs() : 0);
        if (delivery.copies > 0 && !delivery.isMissingAfter(arrivalNs)) {
            return false;
        }
        final boolean isCongested = isCongested(delivery.peer, member, nowNs);
        final boolean isSmall = !delivery.isLong || (length <= MAX_SPECULATIVE_LENGTH && Peer.isCurrent(member));
        final boolean isPathEmpty = !isCongested && !isQueueing(delivery, member, nowNs);
        // Waiting for the result of a single copy would double the time that a burst needs to get around a cut.
        final boolean isFirstDetour =
                delivery.copies == 0 && (isSilent || member.link().isRelayed());
        // An older release refuses a copy that 256 queries have overtaken, which leaves no time to wait for evidence.
        final boolean isUrgent = !delivery.isLong && !isSilent && !Peer.isCurrent(member);
        if (isPathEmpty && (isFirstDetour || isUrgent)) {
            return true;
        }
        if (isSilent) {
            return isKnownCut(delivery, member, nowNs)
                    || (!isCongested && isHeardElsewhere(delivery, member))
                    || tryProbe(delivery, isSmall, nowNs);
        }
        final boolean isCopyInFlight = delivery.isLong
                && delivery.copies > 0
                && nowNs
                        < delivery.lastSentNs
                                + STREAM_ROUND_TRIPS * member.link().answerNs(0, maxFirstWaitNs);
        final boolean isPaid = isSmall && isPathEmpty && !isCopyInFlight && credit.trySpend(length, nowNs);
        delivery.isFirstCopySpeculative |= isPaid && delivery.copies == 0;
        return isPaid;
    }

    /** Datagrams are not delayed by retransmissions, so their delay is that of a queue, which a relayed copy probably shares. */
    private static boolean isCongested(final Peer peer, final Member member, final long nowNs) {
        return member.lane() == Lane.BEST_EFFORT
                && peer.lane(false).recentRoundTripNs(nowNs) > member.link().baseRoundTripNs() + MAX_QUEUEING_NS;
    }

    private static boolean isQueueing(final Delivery delivery, final Member member, final long nowNs) {
        return delivery.peer.lane(false).isQueueing(member.link().baseRoundTripNs(), nowNs);
    }

    /** A receipt can trail the ack of a later ping. Older releases send that of a long letter behind their own long messages. */
    private long lostAtNs(final Delivery delivery, final Member member) {
        final boolean isPrompt = !delivery.isLong || Peer.isCurrent(member);
        final long graceNs = isPrompt ? MIN_WAIT_NS : fraction(delivery, 3, MAX_STREAM_SILENCE_NS);
        // Copies that were sent into an outage do not delay the first one after it.
        final long waitNs =
                delivery.losses > 1 ? delivery.waitNs : Math.min(delivery.waitNs, 2 * firstWaitNs(delivery, member));
        final boolean isOnDetour =
                delivery.isLong && delivery.losses > 0 && delivery.lastSentNs > delivery.directSentNs;
        final long detourNs = isOnDetour
                ? Math.max(
                        STREAM_ROUND_TRIPS * member.link().baseRoundTripNs(),
                        fraction(delivery, 16, MAX_PATH_SILENCE_NS))
                : 0;
        return Math.max(delivery.overtakenNs + graceNs, delivery.lastSentNs + Math.max(waitNs, detourNs));
    }

    /** Returns when the lane counts as silent for this letter, unless something arrives until then. */
    private long silentAtNs(final Delivery delivery, final Member member, final long nowNs) {
        final LaneMonitor lane = delivery.lane();
        if (!delivery.isLong) {
            final long queuedNs =
                    isQueueing(delivery, member, nowNs) ? 2 * lane.timeoutNs(delivery.timeoutNs() / 8) : 0;
            return afterSilence(lane, Math.max(queuedNs, firstWaitNs(delivery, member)));
        }
        if (delivery.copies == 0 && isKnownCut(delivery, member, nowNs)) {
            return nowNs;
        }
        // The fractions of the timeout leave time to try several relays, for the query and for its response.
        final long baseNs = member.link().baseRoundTripNs();
        final boolean isInTransit = lane.provenNs() >= delivery.directSentNs - leadNs(delivery);
        final long usualNs = delivery.peer.lane(false).timeoutNs(delivery.timeoutNs() / 2);
        final long openingNs =
                Math.min(STREAM_ROUND_TRIPS * baseNs, Math.max(URGENT_ROUND_TRIPS * baseNs, delivery.timeoutNs() / 3));
        final long streamNs =
                Math.max(Math.max(usualNs, openingNs), fraction(delivery, isInTransit ? 3 : 8, MAX_STREAM_SILENCE_NS));
        final long pathNs = Math.max(Math.max(usualNs, baseNs * 3 / 2), fraction(delivery, 16, MAX_PATH_SILENCE_NS));
        final long streamAtNs = afterSilence(lane, streamNs);
        final long pathAtNs = isInTransit
                ? TimedTask.NEVER
                : Math.max(afterSilence(lane, pathNs), afterSilence(delivery.peer.lane(false), pathNs));
        final long atNs = Math.min(streamAtNs, pathAtNs);
        if (delivery.copies == 0) {
            return atNs;
        }
        final long spacingNs = (pathAtNs <= nowNs ? pathNs : streamNs) << Math.min(MAX_DOUBLINGS, delivery.copies - 1);
        return Math.max(atNs, delivery.lastSentNs + Math.max(spacingNs, STREAM_ROUND_TRIPS * baseNs));
    }

    private static long afterSilence(final LaneMonitor lane, final long silenceNs) {
        return TimedTask.after(lane.silentSinceNs(), silenceNs);
    }

    private static boolean isKnownCut(final Delivery delivery, final Member member, final long nowNs) {
        return delivery.isLong && (member.link().isRelayed() || member.link().areStreamsLost(nowNs));
    }

    /**
     * Letters that were already in flight when the silence began do not show that the peer is still running. Later ones may have waited in a
     * queue, so further copies of a short letter, which follow each other quickly, require that a copy has been confirmed.
     */
    private boolean isHeardElsewhere(final Delivery delivery, final Member member) {
        return delivery.peer.copyConfirmedNs >= delivery.lane().silentSinceNs()
                || ((delivery.isLong || delivery.copies == 0)
                        && delivery.peer.heardNs > afterSilence(delivery.lane(), probeTimeoutNs(member)));
    }

    private static boolean tryProbe(final Delivery delivery, final boolean isSmall, final long nowNs) {
        final long silentNs = delivery.lane().silentForNs(nowNs);
        if (nowNs < delivery.peer.probedNs + recheckNs(isSmall ? silentNs : 2 * silentNs)) {
            return false;
        }
        delivery.peer.probedNs = nowNs;
        return true;
    }

    private void copyDirectly(final Delivery delivery, final Letter letter, final Member member, final long nowNs) {
        onDirectTransmission(delivery, letter, nowNs);
        delivery.isRefused = !sender.repeat(letter, member);
    }

    private void copyThrough(final Member relayOrNull, final Delivery delivery, final Letter letter) {
        if (relayOrNull != null) {
            delivery.hasTakenOlderRelay |= !Peer.isCurrent(relayOrNull);
            sender.repeat(letter, relayOrNull);
        }
    }

    /** Every other copy of a long letter or of a response prefers a relay that is known to work. */
    private Member relayOrNull(final Delivery delivery) {
        final long proven = delivery.via != 0 || !delivery.isLong
                ? delivery.via
                : context.table().find(delivery.peer.hash).link().relay();
        return sender.relayOrNull(delivery.peer.hash, delivery.copies % 2 == 0 ? proven : 0);
    }

    private void ping(
            final Peer peer, final Member member, final boolean isLong, final long intervalNs, final long nowNs) {
        final LaneMonitor lane = peer.lane(isLong);
        if (nowNs >= lane.pingedNs() + intervalNs
                && sender.tryPing(member, isLong ? Lane.RELIABLE : member.lane(), TimedPing.sequence(isLong, nowNs))) {
            lane.onPing(nowNs);
        }
    }

    /** Handles the ack of a {@link TimedPing}. */
    void onAck(final Peer peer, final int sequence, final long nowNs) {
        final boolean isLong = TimedPing.flag(sequence);
        final long sentNs = TimedPing.sentNs(sequence, nowNs);
        peer.heardNs = nowNs;
        peer.lane(isLong).onArrival(sentNs, nowNs);
        if (!isLong) {
            peer.lane(false).onRoundTrip(sentNs, nowNs);
        }
    }

    /** Handles the first reply to a letter. It measures the lane only if it cannot be the reply to a copy (Karn's rule). */
    void onConfirmed(final Delivery delivery, final Letter reply, final long nowNs) {
        if (delivery.copies == 0 || (delivery.directSentNs == delivery.firstSentNs && reply.isDirectReceipt())) {
            delivery.lane().onArrival(delivery.firstSentNs, nowNs);
            delivery.lane().onRoundTrip(delivery.firstSentNs, nowNs);
        } else if (reply.isDirectReceipt()) {
            // The round trip is ambiguous, but the path is not cut.
            delivery.lane().onArrival(delivery.firstSentNs, nowNs);
        } else {
            delivery.peer.copyConfirmedNs = nowNs;
            if (delivery.isLong && delivery.isFirstCopySpeculative && reply.isReceipt()) {
                credit.onUsefulCopy(delivery.toLetter(nowNs).value().length);
            }
        }
    }

    private static long leadNs(final Delivery delivery) {
        return fraction(delivery, 64, MAX_LEAD_NS);
    }

    private static long fraction(final Delivery delivery, final int divisor, final long maxNs) {
        return Math.max(MIN_WAIT_NS, Math.min(maxNs, delivery.timeoutNs() / divisor));
    }

    /** Returns an interval that grows with a wait, so that the end of the wait is noticed at most a quarter late. */
    private static long recheckNs(final long waitedNs) {
        return Math.max(MIN_WAIT_NS, Math.min(MAX_WAIT_NS, waitedNs / 4));
    }
}
