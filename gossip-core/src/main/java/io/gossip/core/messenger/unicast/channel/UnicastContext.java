package io.gossip.core.messenger.unicast.channel;

import io.gossip.MessageLimits;
import io.gossip.NodeCounter;
import io.gossip.core.finding.Findings;
import io.gossip.core.membership.LinkTracker;
import io.gossip.core.membership.Member;
import io.gossip.core.send.ProtocolContext;
import org.agrona.collections.Long2ObjectHashMap;

/** The components that the client and the servers of one run share. Protocol thread only. */
public final class UnicastContext {
    public final ProtocolContext protocol;
    public final MessageLimits limits;
    public final TimerQueue timers = new TimerQueue();
    public final UnicastSender sender;
    public final SendQueue queue;
    public final Long2ObjectHashMap<Peer> peers = new Long2ObjectHashMap<>();

    /** The timeout for a member whose round trip is unknown. */
    public final long maxFirstWaitNs;

    private final LinkTracker unknownLink = new LinkTracker();

    public UnicastContext(
            final ProtocolContext protocol,
            final MessageLimits limits,
            final Findings findings,
            final UnicastSender.PingSender pinger,
            final long maxFirstWaitNs) {
        final ExhaustionCheck exhaustion = new ExhaustionCheck(findings, this);
        this.protocol = protocol;
        this.limits = limits;
        this.maxFirstWaitNs = maxFirstWaitNs;
        this.sender = new UnicastSender(this, pinger, exhaustion);
        this.queue = new SendQueue(sender, exhaustion);
    }

    /** Returns the state for a member of the table, or for this node. */
    public Peer peer(final long hash) {
        return peers.computeIfAbsent(hash, unknown -> new Peer(this, unknown));
    }

    /** Returns what the failure detector knows about the path to a member. */
    public LinkTracker link(final long hash) {
        final Member member = protocol.table().find(hash);
        return member == null ? unknownLink : member.link();
    }

    public long nowNs() {
        return protocol.outbox().nowNs();
    }

    /** Sets the timer of a letter, at the latest to its deadline. */
    public void schedule(final Delivery delivery, final long atNs) {
        timers.schedule(delivery, Math.min(delivery.endNs, atNs));
    }

    /** Ends all work on a letter. Its timer goes last, so that it still expires if memory runs out here. */
    public void cancel(final Delivery delivery) {
        if (delivery.channel != null) {
            delivery.channel.remove(delivery, nowNs());
        }
        timers.cancel(delivery);
    }

    public void count(final NodeCounter counter) {
        protocol.outbox().counters().incrementRelease(counter);
    }
}
