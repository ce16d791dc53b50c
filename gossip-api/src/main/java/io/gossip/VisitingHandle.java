package io.gossip;

import io.gossip.spi.AbstractValueHandle;
import io.gossip.spi.NioBuffer;
import org.agrona.DirectBuffer;

/** A handle that works with any store, because it calls {@link GossipStore#read} each time. */
final class VisitingHandle<T> extends AbstractValueHandle<T> implements ValueVisitor {
    private final GossipStore store;
    private final NodeId node;
    private final StoreKey<T> key;
    private byte[] bytes = new byte[Long.BYTES];
    private final NioBuffer copy = NioBuffer.wrapping(bytes);
    private int length;

    VisitingHandle(final GossipStore store, final NodeId node, final StoreKey<T> key) {
        super(node, key);
        this.store = store;
        this.node = node;
        this.key = key;
    }

    @Override
    protected int refresh() {
        return store.read(node, key, this) ? length : ABSENT;
    }

    @Override
    public void onValue(
            final long counter,
            final long nonce,
            final long version,
            final DirectBuffer buffer,
            final int offset,
            final int valueLength) {
        if (valueLength > bytes.length) {
            bytes = new byte[Math.max(valueLength, 2 * bytes.length)];
            copy.wrap(bytes);
        }
        buffer.getBytes(offset, bytes, 0, valueLength);
        length = valueLength;
    }

    @Override
    protected DirectBuffer buffer() {
        return copy;
    }

    @Override
    protected int offset() {
        return 0;
    }
}
