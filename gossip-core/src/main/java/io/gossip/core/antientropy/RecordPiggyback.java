package io.gossip.core.antientropy;

import io.gossip.core.flow.TrafficClass;
import io.gossip.core.send.Outbox;
import io.gossip.core.wire.PacketEncoder;
import io.gossip.store.CutOutcome;
import io.gossip.store.OwnerDigest;
import io.gossip.store.Replica;
import java.util.function.LongPredicate;

/**
 * Adds this node's record to the ack that validates its address, while many members join. The peer admits this node on that ack and
 * would otherwise pull the record, which costs two more packets for each pair of members. Protocol thread only.
 */
public final class RecordPiggyback {
    private final Replica replica;
    private final Outbox outbox;
    private final LongPredicate isMassJoin;
    private final OwnerDigest nothing = new OwnerDigest();

    /**
     * Creates the piggyback of one node.
     *
     * @param own the hash of this node's id
     * @param isMassJoin whether many members are joining at the given time
     */
    public RecordPiggyback(final Replica replica, final Outbox outbox, final long own, final LongPredicate isMassJoin) {
        this.replica = replica;
        this.outbox = outbox;
        this.isMassJoin = isMassJoin;
        nothing.setNothing(own);
    }

    /** Appends the whole record to an ack for a member, if it fits the packet and the byte budget. */
    public void appendTo(final PacketEncoder ack) {
        if (isMassJoin.test(outbox.nowNs()) && outbox.flow().allows(TrafficClass.REPAIR)) {
            final int position = ack.position();
            if (replica.cut(nothing, ack.chunkSink()) != CutOutcome.COMPLETE) {
                ack.cutBack(position);
            }
        }
    }
}
