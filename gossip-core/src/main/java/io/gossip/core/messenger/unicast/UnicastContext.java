package io.gossip.core.messenger.unicast;

import io.gossip.MessageLimits;
import io.gossip.NodeCounter;
import io.gossip.core.finding.Findings;
import io.gossip.core.send.ProtocolContext;
import org.agrona.collections.Long2ObjectHashMap;

/** The components that the client and the servers of one run share. Protocol thread only. */
final class UnicastContext {
    final ProtocolContext protocol;
    final TimerQueue timers = new TimerQueue();
    final UnicastSender sender;
    final SendQueue queue;
    final Retransmitter retransmitter;
    final Long2ObjectHashMap<Peer> peers = new Long2ObjectHashMap<>();

    UnicastContext(
            final ProtocolContext protocol,
            final MessageLimits limits,
            final Findings findings,
            final UnicastMessenger.PingSender pinger,
            final long maxFirstWaitNs) {
        this.protocol = protocol;
        this.sender = new UnicastSender(
                protocol,
                pinger,
                new UnicastBudget(limits),
                new ExhaustionCheck(findings, timers, limits.bytesPerSecond()));
        this.queue = new SendQueue(sender);
        this.retransmitter = new Retransmitter(protocol, sender, timers, maxFirstWaitNs);
    }

    /** Returns the state for a member of the table, or for this node. */
    Peer peer(final long hash) {
        return peers.computeIfAbsent(hash, Peer::new);
    }

    /** Sets the timer of a letter, at the latest to its deadline. */
    void schedule(final Delivery delivery, final long atNs) {
        timers.schedule(delivery, Math.min(delivery.endNs, atNs));
    }

    /** Ends all work on a letter. */
    void cancel(final Delivery delivery) {
        timers.cancel(delivery);
        queue.remove(delivery);
    }

    void count(final NodeCounter counter) {
        protocol.outbox().counters().incrementRelease(counter);
    }
}
