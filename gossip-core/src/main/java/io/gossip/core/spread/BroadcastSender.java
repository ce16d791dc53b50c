package io.gossip.core.spread;

import io.gossip.core.flow.TrafficClass;
import io.gossip.core.membership.Member;
import io.gossip.core.send.Outbox;

/** Chooses the fan-out of a broadcast, and sends it to one member of each subtree. Protocol thread only. */
final class BroadcastSender {
    static final int MAX_FAN_OUT = 8;
    private static final int MIN_FAN_OUT = 2;

    private final Outbox outbox;
    private final Rumors rumors;
    private final RecentVersions recent;
    private final BroadcastEncoder encoder;
    private final RelayPolicy relays;
    private final RetransmitQueue retransmits;

    BroadcastSender(
            final Outbox outbox,
            final Rumors rumors,
            final RecentVersions recent,
            final BroadcastEncoder encoder,
            final RelayPolicy relays,
            final RetransmitQueue retransmits) {
        this.outbox = outbox;
        this.rumors = rumors;
        this.recent = recent;
        this.encoder = encoder;
        this.relays = relays;
        this.retransmits = retransmits;
    }

    /** Sends a broadcast whose range holds this many members. */
    void send(final QueuedBroadcast queued, final int members, final long nowNs) {
        final BroadcastTree tree = queued.tree;
        if (!outbox.flow().hasPlenty()) {
            outbox.flow().onDraining();
        }
        final int length = queued.isOfSeries || members == 0 ? 0 : encoder.length(queued.owner);
        queued.length = length == 0 ? outbox.maxPacketLength() : length;
        if (queued.tries >= RetransmitQueue.FIRST_DETOUR) {
            final Member detour = tree.drawIn(0, -1, tree.drawIn(queued.from, queued.to, null));
            if (detour != null) {
                retransmits.send(queued, queued.from, queued.to, detour, nowNs);
            }
            return;
        }
        final int count = tree.cut(queued.from, queued.to, fanOut(queued, members));
        for (int i = 0; i < count; i++) {
            final BroadcastTree.Subtree part = tree.part(i);
            retransmits.send(queued, part.from, part.to, relays.choose(tree, part, nowNs), nowNs);
        }
        sendToLeftOut(queued.owner, tree, nowNs);
    }

    private int fanOut(final QueuedBroadcast queued, final int members) {
        if (queued.isCollected) {
            // A collector sends this many copies of the writes of its whole group.
            return MIN_FAN_OUT;
        }
        if (queued.isOfSeries) {
            // The owner cannot afford eight copies. With three rather than two, a loss delays fewer members.
            return outbox.flow().hasPlenty() ? MIN_FAN_OUT + 1 : MIN_FAN_OUT;
        }
        final int length = queued.length;
        if (retransmits.batcher.hasRoomFor(Math.min(members, MAX_FAN_OUT) * length)) {
            return MAX_FAN_OUT;
        }
        retransmits.batcher.send();
        return Math.max(MIN_FAN_OUT, Math.min(MAX_FAN_OUT, outbox.flow().affordable(TrafficClass.BROADCAST, length)));
    }

    /**
     * Members that do not understand broadcasts get a direct copy, or rumors if there are many of them. No window limits those copies, so
     * a congested path is left to anti-entropy.
     */
    private void sendToLeftOut(final long owner, final BroadcastTree tree, final long nowNs) {
        final int count = tree.leftOutCount();
        if (count > MAX_FAN_OUT) {
            rumors.tell(owner, recent.last(owner), nowNs);
        } else if (count > 0 && encoder.tryTell(owner)) {
            for (int i = 0; i < count; i++) {
                final Member member = tree.leftOut(i);
                if (!outbox.isCongested(member)) {
                    outbox.sendPacket(member);
                }
            }
        }
    }
}
