package io.gossip.core.messenger;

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
 * The way of letters out, at their own expense: they delay nothing else, and nothing else delays them. Those of this node to itself
 * take a short cut. Protocol thread only.
 */
final class UnicastSender {
    /** When to try again what there was no room for. */
    static final long RETRY_NS = 5_000_000;

    private final long own;
    private final MemberTable table;
    private final Outbox outbox;
    private final TokenBucket budget;
    private final ArrayDeque<Letter> loopback = new ArrayDeque<>();

    /**
     * @param own hash of this node
     * @param table who is there
     * @param outbox the way out
     * @param bytesPerSecond of letters; as much is saved up
     */
    UnicastSender(final long own, final MemberTable table, final Outbox outbox, final long bytesPerSecond) {
        this.own = own;
        this.table = table;
        this.outbox = outbox;
        this.budget = new TokenBucket(bytesPerSecond, bytesPerSecond);
    }

    /** @return whether something may be sent now */
    boolean hasRoom() {
        budget.refill(outbox.nowNs());
        return budget.tokens() > 0;
    }

    /** @return whether it has left, or can never get there; not when there is no room for it now */
    boolean trySend(final Letter letter) {
        return trySend(letter, letter.way().target());
    }

    /**
     * The same by a detour.
     *
     * @param via hash of a member that passes it on
     */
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

    /** It is for somebody else, whom its sender does not reach, maybe. */
    void forward(final Letter letter) {
        final Member target = table.find(letter.way().target());
        if (target != null && target.isPresent() && trySend(letter)) {
            outbox.counters().incrementRelease(NodeCounter.MESSAGES_FORWARDED);
        }
    }

    /** @return whether there is something of this node to itself */
    boolean hasLoopback() {
        return !loopback.isEmpty();
    }

    /** @return the next of these, or null */
    Letter pollLoopback() {
        return loopback.pollFirst();
    }
}
