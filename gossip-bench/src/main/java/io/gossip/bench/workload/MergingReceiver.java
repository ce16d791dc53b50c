package io.gossip.bench.workload;

import io.gossip.NodeId;
import io.gossip.core.wire.PacketOrigin;
import io.gossip.store.ChunkSource;
import io.gossip.store.MergeOutcome;
import io.gossip.store.Replica;
import java.util.Arrays;

/** Decodes packets and merges their chunks into a store, as a node does. One thread. */
public final class MergingReceiver extends IgnoringHandler {
    private final Replica replica = Workload.store("receiver").replica();
    private final PacketReader reader;
    private long published;

    /** @param owners who are held, as the members of a cluster are */
    public MergingReceiver(final NodeId[] owners) {
        reader = new PacketReader(this);
        Arrays.stream(owners).forEach(replica::hold);
    }

    /** Decodes and merges all packets of the queue. */
    public void receive(final PacketQueue packets) {
        reader.read(packets);
    }

    @Override
    public void onChunk(final PacketOrigin from, final ChunkSource chunk) {
        final MergeOutcome outcome = replica.merge(chunk);
        if (outcome == MergeOutcome.PUBLISHED) {
            published++;
        } else if (outcome != MergeOutcome.IGNORED) {
            throw new IllegalStateException(
                    "a valid chunk was neither published nor skipped, ownerHash=" + chunk.ownerHash());
        }
    }

    /** @return chunks that were {@link MergeOutcome#PUBLISHED} */
    public long published() {
        return published;
    }
}
