package io.gossip.core.node;

import io.gossip.CodecException;
import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.ValueVisitor;
import io.gossip.core.counters.NodeCounters;
import java.util.Optional;
import org.agrona.DirectBuffer;

/** The result of looking up one key of one owner: the decoded value, a decoding error, or neither. For one lookup. */
final class KeyLookup<T> implements ValueVisitor {
    private final StoreKey<T> key;
    private final NodeId owner;
    private final NodeCounters counters;

    private T value;
    private CodecException error;

    KeyLookup(final StoreKey<T> key, final NodeId owner, final NodeCounters counters) {
        this.key = key;
        this.owner = owner;
        this.counters = counters;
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

    void decode(final DirectBuffer buffer, final int offset, final int length) {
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
