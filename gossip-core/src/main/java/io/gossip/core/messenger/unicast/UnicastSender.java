package io.gossip.core.messenger.unicast;

import io.gossip.NodeCounter;
import io.gossip.core.membership.Member;
import io.gossip.core.membership.MemberTable;
import io.gossip.core.send.Outbox;
import io.gossip.core.wire.Letter;
import io.gossip.core.wire.PacketEncoder;
import io.gossip.spi.Lane;
import java.util.ArrayDeque;

/**
 * Sends direct messages and queries. They have their own {@link UnicastBudget} and do not consume the gossip budget. Letters to this node
 * itself go through a local queue. Protocol thread only.
 */
final class UnicastSender {
    /** The delay before another attempt when the budget is used up. */
    static final long RETRY_NS = 5_000_000;

    private final long own;
    private final MemberTable table;
    private final Outbox outbox;
    private final UnicastBudget budget;
    private final ArrayDeque<Letter> loopback = new ArrayDeque<>();

    UnicastSender(final long own, final MemberTable table, final Outbox outbox, final UnicastBudget budget) {
        this.own = own;
        this.table = table;
        this.outbox = outbox;
        this.budget = budget;
    }

    /** Sends a letter directly, or discards it if the member is unknown. Returns false only if the budget is used up. */
    boolean trySend(final Letter letter, final TrafficClass traffic) {
        return trySend(letter, traffic, letter.way().target());
    }

    /** Does the same through the member with the hash {@code via}. */
    boolean trySend(final Letter letter, final TrafficClass traffic, final long via) {
        if (via == own) {
            loopback.addLast(letter);
            return true;
        }
        if (!hasRoom(traffic)) {
            return false;
        }
        final Member member = table.find(via);
        if (member != null) {
            send(letter, traffic, member);
        }
        return true;
    }

    boolean hasRoom(final TrafficClass traffic) {
        return budget.hasRoom(traffic, outbox.nowNs());
    }

    /** This replaces the datagram under construction. */
    boolean fitsDatagram(final Letter letter) {
        return outbox.packet().tryLetter(letter);
    }

    /** Sends a short letter on the reliable lane if the budget has room, directly if {@code via} is 0. */
    void sendReceipt(final Letter receipt, final long via) {
        final Member member = table.find(via == 0 ? receipt.way().target() : via);
        if (member != null
                && hasRoom(TrafficClass.APPLICATION)
                && outbox.packet().tryLetter(receipt)) {
            budget.charge(TrafficClass.APPLICATION, send(Lane.RELIABLE, outbox.current(), member));
        }
    }

    /** Sends a letter for which the budget {@linkplain #hasRoom has room}, and returns whether the transport has accepted it. */
    boolean send(final Letter letter, final TrafficClass traffic, final Member member) {
        final int length = send(letter, member);
        budget.charge(traffic, length);
        return length > 0;
    }

    private int send(final Letter letter, final Member member) {
        if (outbox.packet().tryLetter(letter)) {
            return send(member.lane(), outbox.current(), member);
        }
        final PacketEncoder message = outbox.bulk(outbox.maxBulkLength());
        return message.tryLetter(letter) ? send(Lane.RELIABLE, message, member) : 0;
    }

    private int send(final Lane lane, final PacketEncoder packet, final Member member) {
        return outbox.sendUncharged(lane, member.address(), packet.buffer(), packet.end());
    }

    /** Relays a letter between two other members. A response has no topic, so it counts as traffic of the application. */
    void forward(final Letter letter) {
        final Member target = table.find(letter.way().target());
        if (target != null && target.isPresent() && trySend(letter, TrafficClass.of(letter.topic()))) {
            outbox.counters().incrementRelease(NodeCounter.MESSAGES_FORWARDED);
        }
    }

    boolean hasLoopback() {
        return !loopback.isEmpty();
    }

    /** Returns the next letter of this node to itself, or null. */
    Letter pollLoopback() {
        return loopback.pollFirst();
    }
}
