package io.gossip.core.node;

import io.gossip.CodecException;
import io.gossip.Generation;
import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.ValueVisitor;
import io.gossip.core.counters.NodeCounters;
import io.gossip.store.EntryVisitor;
import io.gossip.store.OwnerReader;
import io.gossip.store.ViewVisitor;
import java.util.List;
import java.util.Optional;
import org.agrona.DirectBuffer;

/** The result of looking up one key of one owner: the decoded value, a decoding error, or neither. For one lookup. */
final class KeyLookup<T> implements ValueVisitor, ViewVisitor, EntryVisitor {
    private final StoreKey<T> key;
    private final NodeId owner;
    private final NodeCounters counters;

    /** The generation of the version that was read, {@link Generation#NONE} if nothing is visible. */
    Generation generation = Generation.NONE;

    long version;
    int liveKeys;
    boolean hasBytes;
    private T value;
    private CodecException error;

    KeyLookup(final StoreKey<T> key, final NodeId owner, final NodeCounters counters) {
        this.key = key;
        this.owner = owner;
        this.counters = counters;
    }

    /** Reads the key together with the numbers of the version, which are also wanted if the key is absent. */
    void in(final OwnerReader reader) {
        reader.readAll(owner, List.of(key), this, this);
    }

    /** Discards the result, as if nothing were visible of the owner. */
    void clear() {
        generation = Generation.NONE;
        version = 0;
        liveKeys = 0;
        hasBytes = false;
        value = null;
        error = null;
    }

    @Override
    public void onView(final long counter, final long nonce, final long ofVersion, final int live) {
        generation = new Generation(counter, nonce);
        version = ofVersion;
        liveKeys = live;
    }

    @Override
    public void onEntry(
            final long entryVersion,
            final int kind,
            final DirectBuffer buffer,
            final int keyOffset,
            final int keyLength,
            final int valueOffset,
            final int valueLength) {
        decode(buffer, valueOffset, valueLength);
    }

    @Override
    public void onValue(
            final long counter,
            final long nonce,
            final long ofVersion,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        decode(buffer, offset, length);
    }

    private void decode(final DirectBuffer buffer, final int offset, final int length) {
        hasBytes = true;
        try {
            value = key.decode(owner, buffer, offset, length);
        } catch (final CodecException e) {
            counters.increment(NodeCounter.VALUES_UNDECODED);
            error = e;
        }
    }

    Optional<T> value() {
        return Optional.ofNullable(value);
    }

    Optional<T> valueOrThrow() {
        if (error != null) {
            throw error;
        }
        return value();
    }

    Optional<CodecException> error() {
        return Optional.ofNullable(error);
    }
}
