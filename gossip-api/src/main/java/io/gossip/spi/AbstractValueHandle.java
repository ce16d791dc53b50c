package io.gossip.spi;

import io.gossip.CodecException;
import io.gossip.InvalidValueException;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.ValueCodec;
import io.gossip.ValueHandle;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A base class for {@link ValueHandle}s that decodes values. A subclass supplies a copy of the current value.
 *
 * @param <T> type of the value
 */
@NullMarked
@SuppressWarnings("exports") // Applications compile without the nullness annotations.
public abstract class AbstractValueHandle<T> implements ValueHandle<T> {
    private final NodeId node;
    private final StoreKey<T> key;
    private final boolean isInt64;
    private final boolean isFloat64;

    /**
     * Creates a handle.
     *
     * @param node the owner of the value
     * @param key the key
     * @throws InvalidValueException if an argument is null
     */
    protected AbstractValueHandle(final NodeId node, final StoreKey<T> key) {
        this.node = Arguments.notNull(node, "nodeId");
        this.key = Arguments.notNull(key, "key");
        this.isInt64 = ValueCodec.int64().equals(key.codec());
        this.isFloat64 = ValueCodec.float64().equals(key.codec());
    }

    /**
     * Brings the copy of the value up to date.
     *
     * @return its length in bytes, or {@link #ABSENT}
     */
    protected abstract int refresh();

    /** {@return the buffer that holds the copy after {@link #refresh}} */
    protected abstract DirectBuffer buffer();

    /** {@return where the copy starts in that buffer} */
    protected abstract int offset();

    /** {@return the copy as a little-endian number, if it has 8 bytes} */
    protected long bits() {
        return buffer().getLong(offset(), ByteOrder.LITTLE_ENDIAN);
    }

    /** Called before a {@link CodecException} is thrown. Does nothing unless overridden. */
    protected void onUndecodable() {}

    @Override
    public final long getLong(final long absent) {
        final int length = refresh();
        if (isInt64 && length == Long.BYTES) {
            return bits();
        }
        return length == ABSENT ? absent : decodeAs(Long.class, length);
    }

    @Override
    public final double getDouble(final double absent) {
        final int length = refresh();
        if (isFloat64 && length == Double.BYTES) {
            return Double.longBitsToDouble(bits());
        }
        return length == ABSENT ? absent : decodeAs(Double.class, length);
    }

    @Override
    public final int getBytes(final MutableDirectBuffer destination, final int offset) {
        Arguments.notNull(destination, "destination");
        Arguments.inRange(offset, 0, Integer.MAX_VALUE, "offset");
        final int length = refresh();
        if (length == ABSENT) {
            return ABSENT;
        }
        if (!destination.isExpandable() && length > destination.capacity() - offset) {
            throw new InvalidValueException("value does not fit, key=" + key + " nodeId=" + node + " length=" + length
                    + " offset=" + offset + " capacity=" + destination.capacity() + ": pass a larger buffer");
        }
        buffer().getBytes(offset(), destination, offset, length);
        return length;
    }

    @Override
    public final @Nullable T getUsing(final T reused) {
        Arguments.notNull(reused, "reused");
        final int length = refresh();
        return length == ABSENT ? null : decode(length, reused);
    }

    private <N> N decodeAs(final Class<N> type, final int length) {
        final T value = decode(length, null);
        if (!type.isInstance(value)) {
            throw new InvalidValueException("key has values of another type, key=" + key + " type="
                    + value.getClass().getName() + " requested=" + type.getName() + ": read it with getUsing");
        }
        return type.cast(value);
    }

    private T decode(final int length, final @Nullable T reused) {
        try {
            return reused == null
                    ? key.decode(node, buffer(), offset(), length)
                    : key.decodeUsing(node, buffer(), offset(), length, reused);
        } catch (final CodecException e) {
            onUndecodable();
            throw e;
        }
    }

    @Override
    public String toString() {
        return "ValueHandle[nodeId=" + node + ", key=" + key + "]";
    }
}
