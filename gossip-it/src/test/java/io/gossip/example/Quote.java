package io.gossip.example;

import io.gossip.GossipStore;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.ValueHandle;
import io.gossip.store.MarshallableCodec;
import net.openhft.chronicle.bytes.BytesIn;
import net.openhft.chronicle.bytes.BytesMarshallable;
import net.openhft.chronicle.bytes.BytesOut;

/** The example of docs/memory-and-latency.md: a Chronicle value that is read into a reused object. */
public class Quote implements BytesMarshallable {
    static final StoreKey<Quote> KEY = StoreKey.of("quote", MarshallableCodec.of(Quote::new));

    long bid;
    long ask;

    @Override
    public void writeMarshallable(BytesOut<?> out) {
        out.writeLong(bid).writeLong(ask);
    }

    @Override
    public void readMarshallable(BytesIn<?> in) {
        bid = in.readLong();
        ask = in.readLong();
    }

    public static void main(String[] args) {
        GossipStore store = GossipStore.builder().nodeId(NodeId.of("pricer")).build();
        ValueHandle<Quote> handle = store.handle(store.nodeId(), KEY);
        Quote written = new Quote();
        Quote read = new Quote();

        written.bid = 99;
        written.ask = 101;
        store.updateSelf(KEY, written);
        if (handle.getUsing(read) != null) {
            System.out.println(read.ask - read.bid); // 2
        }
    }
}
