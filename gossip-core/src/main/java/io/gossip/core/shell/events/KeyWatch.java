package io.gossip.core.shell.events;

import io.gossip.KeyPrefix;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.core.callback.Encoding;
import io.gossip.spi.Arguments;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/**
 * Passes the values of one key to a listener whenever they differ from those that it received last.
 *
 * @param <T> the type of the values
 */
final class KeyWatch<T> extends StoreSubscription {
    private final StoreKey<T> key;
    private final KeyPrefix<byte[]> name;
    private final Consumer<? super Map<NodeId, T>> listener;
    private volatile boolean isStale;

    /** The values of the last read, in the store's order of owners. Null before the first call of the listener. */
    private List<Value<T>> last;

    private static final class Value<T> {
        final NodeId owner;
        final byte[] bytes;
        final T decoded;

        Value(final NodeId owner, final byte[] bytes, final T decoded) {
            this.owner = owner;
            this.bytes = bytes;
            this.decoded = decoded;
        }
    }

    KeyWatch(final StoreKey<T> key, final Consumer<? super Map<NodeId, T>> listener, final EventDispatch dispatch) {
        super(dispatch, listener);
        this.key = Arguments.notNull(key, "key");
        this.name = KeyPrefix.bytes(key.name());
        this.listener = Arguments.notNull(listener, "listener");
    }

    @Override
    boolean follows(final DirectBuffer buffer, final int offset, final int length) {
        return length == key.length() && name.matches(buffer, offset, length);
    }

    @Override
    void onMarked(final NodeId ownerOrNull, final boolean isReplaced) {
        isStale = true;
    }

    @Override
    protected boolean deliverNext() {
        if (!isStale) {
            return false;
        }
        isStale = false;
        final Map<NodeId, T> values;
        try {
            values = changedValuesOrNull();
        } catch (final Throwable e) {
            isStale = true;
            throw e;
        }
        try {
            if (values != null) {
                listener.accept(values);
            }
        } catch (final Throwable e) {
            onFailure(e);
        }
        return true;
    }

    private Map<NodeId, T> changedValuesOrNull() {
        final List<Value<T>> current = read();
        if (last != null && isUnchanged(current)) {
            return null;
        }
        final Map<NodeId, T> values = new TreeMap<>();
        for (final Value<T> value : current) {
            values.put(value.owner, value.decoded);
        }
        last = current;
        return values;
    }

    private List<Value<T>> read() {
        final List<Value<T>> values = new ArrayList<>(last == null ? 1 : last.size());
        memory.reader()
                .forEachValue(key, memory.liveRecords(), (owner, counter, nonce, version, buffer, offset, length) -> {
                    final T decoded = Encoding.decodeOrNull(key.codec(), buffer, offset, length, memory.counters());
                    if (decoded != null) {
                        final byte[] bytes = new byte[length];
                        buffer.getBytes(offset, bytes);
                        values.add(new Value<>(owner, bytes, decoded));
                    }
                });
        return values;
    }

    private boolean isUnchanged(final List<Value<T>> current) {
        boolean isSame = current.size() == last.size();
        for (int i = 0; isSame && i < current.size(); i++) {
            isSame = isSame(current.get(i), last.get(i));
        }
        return isSame;
    }

    /** Bytes decide for types without {@code equals}, such as arrays. Different bytes can still decode to equal values. */
    private boolean isSame(final Value<T> a, final Value<T> b) {
        try {
            return a.owner.equals(b.owner) && (Arrays.equals(a.bytes, b.bytes) || a.decoded.equals(b.decoded));
        } catch (final Throwable e) {
            onFailure(e);
            return false;
        }
    }
}
