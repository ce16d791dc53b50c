package io.gossip.core.messenger.unicast;

import io.gossip.NodeCounter;
import io.gossip.core.membership.Member;
import io.gossip.core.membership.MemberTable;
import io.gossip.core.send.Outbox;
import io.gossip.core.send.ProtocolContext;
import io.gossip.core.wire.Letter;
import io.gossip.core.wire.PacketDescriptor;
import io.gossip.core.wire.PacketEncoder;
import io.gossip.spi.Lane;
import java.util.ArrayDeque;
import java.util.List;

/**
 * Sends letters, and charges them to the {@link UnicastBudget}. They do not consume the gossip budget. Letters to this node itself go through
 * a local queue, and those to an unknown member are discarded. Protocol thread only.
 */
final class UnicastSender {
    /** The delay before another attempt when the budget is used up. */
    static final long RETRY_NS = 5_000_000;

    private final ProtocolContext context;
    private final long own;
    private final MemberTable table;
    private final Outbox outbox;
    private final UnicastMessenger.PingSender pinger;
    private final UnicastBudget budget;
    private final ExhaustionCheck exhaustion;
    private final LetterBatcher batcher;
    private final ArrayDeque<Letter> loopback = new ArrayDeque<>();

    UnicastSender(
            final ProtocolContext context,
            final UnicastMessenger.PingSender pinger,
            final UnicastBudget budget,
            final ExhaustionCheck exhaustion) {
        this.context = context;
        this.own = context.self().hash();
        this.table = context.table();
        this.outbox = context.outbox();
        this.pinger = pinger;
        this.budget = budget;
        this.exhaustion = exhaustion;
        this.batcher = new LetterBatcher(outbox);
    }

    boolean isSelf(final Peer peer) {
        return peer.hash == own;
    }

    /** Returns whether a letter exceeds a datagram. */
    boolean isLong(final Letter letter) {
        return PacketDescriptor.HEADER_LENGTH + letter.encodedLength() > outbox.maxPacketLength();
    }

    /** Returns whether the budget allows a first transmission. */
    boolean hasRoom(final TrafficClass traffic) {
        final boolean hasRoom = budget.hasRoom(traffic, outbox.nowNs());
        if (!hasRoom && budget.isLimitedBySetting(traffic)) {
            exhaustion.onExhausted(outbox.nowNs());
        }
        return hasRoom;
    }

    /** Sends a letter for which the budget {@linkplain #hasRoom has room}. Returns false if the transport has refused it. */
    boolean send(final Letter letter, final TrafficClass traffic) {
        if (letter.way().target() == own) {
            return loopback.add(letter);
        }
        final int length = transmit(letter, table.find(letter.way().target()), traffic == TrafficClass.APPLICATION);
        budget.charge(traffic, length);
        return length > 0;
    }

    /**
     * Sends a letter to one member, which is its target or a relay, unless the budget is used up. It does not count as a repetition,
     * because it may be the only copy that arrives.
     */
    boolean trySendTo(final long hash, final Letter letter, final TrafficClass traffic) {
        final boolean hasRoom = budget.hasRoom(traffic, outbox.nowNs());
        if (hasRoom) {
            budget.charge(traffic, transmit(letter, table.find(hash), false));
        }
        return hasRoom;
    }

    /** Sends a letter, unless the budget is used up. */
    boolean trySend(final Letter letter, final TrafficClass traffic) {
        if (letter.way().target() != own && !hasRoom(traffic)) {
            return false;
        }
        send(letter, traffic);
        return true;
    }

    /** Sends a short letter that should not wait for a backlog. It uses the share of the repetitions if the budget is used up. */
    boolean trySendUrgent(final Letter letter, final TrafficClass traffic) {
        return trySend(letter, traffic) || tryRepeat(letter, traffic, 0);
    }

    /** Returns whether the budget allows a repetition of the application's letters. */
    boolean mayRepeat(final boolean isLong) {
        return budget.mayRepeat(isLong, outbox.nowNs());
    }

    /** Sends a copy that the budget {@linkplain #mayRepeat allows} to its target or to a relay. Returns false if the transport has refused it. */
    boolean repeat(final Letter letter, final Member member) {
        // A copy with a value travels alone, in case its batch was too long for the path.
        final int length = transmit(letter, member, letter.value().length == 0);
        budget.chargeRepetition(isLong(letter), length);
        return length > 0;
    }

    /**
     * Sends a copy, poll or receipt directly, unless the budget is used up.
     *
     * @param via the hash of a relay that gets the letter as well, or 0
     */
    boolean tryRepeat(final Letter letter, final TrafficClass traffic, final long via) {
        if (letter.way().target() == own) {
            return loopback.add(letter);
        }
        final boolean isSent = tryRepeatTo(letter.way().target(), letter, traffic);
        if (isSent && via != 0) {
            tryRepeatTo(via, letter, traffic);
        }
        return isSent;
    }

    /** Sends a copy to one member, which is its target or a relay, unless the budget is used up. */
    boolean tryRepeatTo(final long hash, final Letter letter, final TrafficClass traffic) {
        if (traffic == TrafficClass.LEASE && hasRoom(traffic)) {
            budget.charge(traffic, transmit(letter, table.find(hash), false));
            return true;
        }
        if (traffic == TrafficClass.APPLICATION && mayRepeat(isLong(letter))) {
            repeat(letter, table.find(hash));
            return true;
        }
        return false;
    }

    /** Confirms a long letter at once and on both lanes, because a missing receipt would cost a copy of it. */
    void confirmLong(final Letter receipt, final long via) {
        if (!hasRoom(TrafficClass.APPLICATION)) {
            tryRepeat(receipt, TrafficClass.APPLICATION, via);
            return;
        }
        budget.charge(
                TrafficClass.APPLICATION,
                transmit(receipt, table.find(receipt.way().target()), false));
        final Member neighbor = table.find(via == 0 ? receipt.way().target() : via);
        if (neighbor != null && outbox.packet().tryLetter(receipt)) {
            budget.charge(TrafficClass.APPLICATION, transmit(Lane.RELIABLE, outbox.current(), neighbor));
        }
    }

    boolean tryPing(final Member member, final Lane lane, final int sequence) {
        final boolean hasRoom = mayRepeat(false);
        if (hasRoom) {
            budget.chargeRepetition(false, pinger.ping(member, lane, sequence));
        }
        return hasRoom;
    }

    /** Relays a letter between two other members. A response has no topic, so it counts as traffic of the application. */
    void forward(final Letter letter) {
        final long target = letter.way().target();
        if (table.findPresent(target) != null && trySendTo(target, letter, TrafficClass.of(letter.topic()))) {
            outbox.counters().incrementRelease(NodeCounter.MESSAGES_FORWARDED);
        }
    }

    /** Returns the preferred member if it can relay letters to the target, and otherwise a random one that can, or null. */
    Member relayOrNull(final long target, final long preferred) {
        final Member known = table.findPresent(preferred);
        if (supportsLetters(known)) {
            return known;
        }
        final List<Member> others = context.sampler().draw(1, target);
        return target != own && !others.isEmpty() && supportsLetters(others.get(0)) ? others.get(0) : null;
    }

    static boolean supportsLetters(final Member memberOrNull) {
        return memberOrNull != null && memberOrNull.knowsSchema(Letter.FIRST_SCHEMA_VERSION);
    }

    /** Returns the bytes to charge, or 0 if the letter was not sent. */
    private int transmit(final Letter letter, final Member memberOrNull, final boolean mayBatch) {
        if (memberOrNull == null) {
            return 0;
        }
        final boolean isLong = isLong(letter);
        if (mayBatch && !isLong && Peer.isCurrent(memberOrNull)) {
            return batcher.add(letter, memberOrNull);
        }
        batcher.flush(memberOrNull);
        final PacketEncoder packet = isLong ? outbox.bulk(outbox.maxBulkLength()) : outbox.packet();
        return packet.tryLetter(letter)
                ? transmit(isLong ? Lane.RELIABLE : memberOrNull.lane(), packet, memberOrNull)
                : 0;
    }

    private int transmit(final Lane lane, final PacketEncoder packet, final Member member) {
        return outbox.sendUncharged(lane, member.address(), packet.buffer(), packet.end());
    }

    /** Returns whether letters wait for {@link #flush} or {@link #pollLoopback}. */
    boolean hasPending() {
        return !loopback.isEmpty() || !batcher.isEmpty();
    }

    void flush() {
        batcher.flush();
    }

    /** Returns the next letter of this node to itself, or null. */
    Letter pollLoopback() {
        return loopback.pollFirst();
    }
}
