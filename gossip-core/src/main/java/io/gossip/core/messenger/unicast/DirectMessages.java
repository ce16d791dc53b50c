package io.gossip.core.messenger.unicast;

import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.core.membership.Member;
import io.gossip.core.send.ProtocolContext;
import io.gossip.core.wire.Letter;

/** Sends one-way messages, and delivers incoming ones at most once. Protocol thread only. */
final class DirectMessages {
    private final ProtocolContext context;
    private final UnicastSender sender;
    private final SequenceNumbers numbers;
    private final SenderTable senders;
    private final UnicastMessenger.Members members;

    DirectMessages(
            final ProtocolContext context,
            final UnicastSender sender,
            final SequenceNumbers numbers,
            final SenderTable senders,
            final UnicastMessenger.Members members) {
        this.context = context;
        this.sender = sender;
        this.numbers = numbers;
        this.senders = senders;
        this.members = members;
    }

    void send(final NodeId node, final byte[] topic, final byte[] value) {
        final Letter.Way way = wayOrNull(node);
        final boolean isSent =
                way != null && sender.trySend(Letter.telling(way, topic, value), TrafficClass.APPLICATION);
        context.outbox().counters().incrementRelease(isSent ? NodeCounter.MESSAGES_TOLD : NodeCounter.MESSAGES_DROPPED);
    }

    private Letter.Way wayOrNull(final NodeId node) {
        if (node.equals(context.self().id())) {
            return new Letter.Way(
                    numbers.next(),
                    context.self().hash(),
                    context.self().hash(),
                    context.generationTag(),
                    numbers.session(),
                    0);
        }
        final Member member = context.table().find(node);
        return member == null
                ? null
                : new Letter.Way(
                        numbers.next(),
                        context.self().hash(),
                        member.hash(),
                        context.generationTagOf(member.incarnation()),
                        numbers.session(),
                        0);
    }

    /** Drops duplicates, because any member forwards a replayed packet. Only the first releases send the number 0. */
    void onMessage(final Letter letter, final NodeId source) {
        final Letter.Way way = letter.way();
        senders.onGeneration(context.generationTag());
        if (way.number() == 0 || (senders.isOwnGeneration(way.life()) && isNew(letter))) {
            members.onDirectMessage(source, letter.topic(), letter.value());
        } else {
            context.outbox().counters().incrementRelease(NodeCounter.MESSAGES_DROPPED);
        }
    }

    private boolean isNew(final Letter letter) {
        final Asker asker = senders.of(letter.way().source());
        if (asker.sessions.isReused(letter.way())) {
            // The message is never sent again under a new number, so the window alone decides whether it is a
            // duplicate.
            sender.tryRepeat(asker.sessions.refusalOf(letter), TrafficClass.APPLICATION, 0);
        }
        return asker.told.tryAdd(letter.way().number());
    }
}
