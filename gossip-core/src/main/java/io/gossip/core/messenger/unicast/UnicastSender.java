package io.gossip.core.messenger.unicast;

import io.gossip.NodeCounter;
import io.gossip.core.flow.TokenBucket;
import io.gossip.core.membership.Member;
import io.gossip.core.membership.MemberTable;
import io.gossip.core.send.Outbox;
import io.gossip.core.wire.Letter;
import io.gossip.core.wire.PacketEncoder;
import io.gossip.spi.Lane;
import java.util.ArrayDeque;

/**
 * Sends direct messages and queries. They have their own token bucket and do not consume the gossip budget. Letters to this node
 * itself go through a local queue. Protocol thread only.
 */
final class UnicastSender {
    /** The delay before another attempt when the token bucket is empty. */
    static final long RETRY_NS = 5_000_000;

    private final long own;
    private final MemberTable table;
    private final Outbox outbox;
    private final TokenBucket budget;
    private final ArrayDeque<Letter> loopback = new ArrayDeque<>();

    UnicastSender(final long own, final MemberTable table, final Outbox outbox, final long bytesPerSecond) {
        this.own = own;
        this.table = table;
        this.outbox = outbox;
        this.budget = new TokenBucket(bytesPerSecond, bytesPerSecond);
    }

    boolean hasRoom() {
        budget.refill(outbox.nowNs());
        return budget.tokens() > 0;
    }

    /** Sends a letter directly, or discards it if the member is unknown. Returns false only if the token bucket is empty. */
    boolean trySend(final Letter letter) {
        return trySend(letter, letter.way().target());
    }

    /** Does the same through the member with the hash {@code via}. */
    boolean trySend(final Letter letter, final long via) {
        if (via == own) {
            loopback.addLast(letter);
            return true;
        }
        if (!hasRoom()) {
            return false;
        }
        final Member member = table.find(via);
        if (member != null) {
            budget.charge(send(letter, member));
        }
        return true;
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

    /** Relays a letter between two other members. */
    void forward(final Letter letter) {
        final Member target = table.find(letter.way().target());
        if (target != null && target.isPresent() && trySend(letter)) {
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
