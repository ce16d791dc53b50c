package io.gossip.core.shell.events;

import io.gossip.Generation;
import io.gossip.KeyPrefix;
import io.gossip.NodeId;
import io.gossip.PrefixListener;
import io.gossip.core.callback.Encoding;
import io.gossip.spi.Arguments;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/**
 * Passes the changes of the keys under a prefix to a listener, one owner at a time. It reads only what an owner has written since the
 * last read, and keeps the delivered bytes so that it can suppress rewrites of the same value.
 *
 * @param <T> the type of the values
 */
final class PrefixSubscription<T> extends StoreSubscription {
    /** Beyond this many marked owners all are read again, which bounds the marks of a blocked listener while members come and go. */
    private static final int MAX_MARKS = 16_384;

    private final KeyPrefix<T> prefix;
    private final PrefixListener<? super T> listener;

    /** The owners to read, each with whether its record was replaced. Its lock also guards the two flags. */
    private final Map<NodeId, Boolean> marks = new LinkedHashMap<>();

    private boolean areAllMarked;
    private boolean areAllReplaced;

    // Confined to the delivery.
    private final Map<NodeId, Mirror> mirrors = new LinkedHashMap<>();
    private Iterator<Map.Entry<NodeId, Boolean>> owners = Collections.emptyIterator();
    private Iterator<Map.Entry<String, byte[]>> changes = Collections.emptyIterator();
    private Mirror current;

    /** What the listener has received of one owner, and how far that owner's record has been read. */
    private static final class Mirror {
        final NodeId owner;
        /** Unlike a hash map, a tree is unchanged by a put that fails for lack of memory. */
        final Map<String, byte[]> delivered = new TreeMap<>();

        Generation generation = Generation.NONE;
        long version;

        Mirror(final NodeId owner) {
            this.owner = owner;
        }
    }

    PrefixSubscription(
            final KeyPrefix<T> prefix, final PrefixListener<? super T> listener, final EventDispatch dispatch) {
        super(dispatch, listener);
        this.prefix = Arguments.notNull(prefix, "prefix");
        this.listener = Arguments.notNull(listener, "listener");
    }

    @Override
    boolean follows(final DirectBuffer buffer, final int offset, final int length) {
        return prefix.matches(buffer, offset, length);
    }

    @Override
    void onMarked(final NodeId ownerOrNull, final boolean isReplaced) {
        synchronized (marks) {
            if (ownerOrNull == null || !tryMark(ownerOrNull, isReplaced)) {
                areAllMarked = true;
                areAllReplaced |= isReplaced;
            }
        }
    }

    private boolean tryMark(final NodeId owner, final boolean isReplaced) {
        if (marks.size() >= MAX_MARKS) {
            return false;
        }
        try {
            marks.put(owner, isReplaced || marks.getOrDefault(owner, false));
            return true;
        } catch (final OutOfMemoryError e) {
            return false;
        }
    }

    @Override
    protected boolean deliverNext() {
        try {
            return step();
        } catch (final Throwable e) {
            // The mirrors still match the listener's state, so a full comparison finds whatever was skipped.
            onMarked(null, true);
            throw e;
        }
    }

    private boolean step() {
        if (changes.hasNext()) {
            final Map.Entry<String, byte[]> change = changes.next();
            deliver(change.getKey(), change.getValue());
        } else if (current != null) {
            if (current.generation.equals(Generation.NONE) && current.delivered.isEmpty()) {
                mirrors.remove(current.owner);
            }
            current = null;
            changes = Collections.emptyIterator();
        } else if (owners.hasNext()) {
            final Map.Entry<NodeId, Boolean> mark = owners.next();
            read(mark.getKey(), mark.getValue());
        } else {
            owners = takeMarks().entrySet().iterator();
            return owners.hasNext();
        }
        return true;
    }

    private Map<NodeId, Boolean> takeMarks() {
        final Map<NodeId, Boolean> taken;
        final boolean includesAll;
        final boolean isReplaced;
        synchronized (marks) {
            taken = new LinkedHashMap<>(marks);
            includesAll = areAllMarked;
            isReplaced = areAllReplaced;
            marks.clear();
            areAllMarked = false;
            areAllReplaced = false;
        }
        if (includesAll) {
            final Consumer<NodeId> add = owner -> taken.merge(owner, isReplaced, Boolean::logicalOr);
            mirrors.keySet().forEach(add);
            memory.reader().forEachOwner(add);
        }
        return taken;
    }

    private void read(final NodeId owner, final boolean isReplaced) {
        current = mirrors.computeIfAbsent(owner, Mirror::new);
        final RecordDelta delta =
                RecordDelta.read(memory, owner, prefix, current.generation, isReplaced ? 0 : current.version);
        if (delta.isComplete) {
            for (final String suffix : current.delivered.keySet()) {
                delta.values.putIfAbsent(suffix, null);
            }
        }
        changes = delta.values.entrySet().iterator();
        current.generation = delta.generation;
        current.version = delta.version;
    }

    private void deliver(final String suffix, final byte[] bytesOrNull) {
        if (Arrays.equals(bytesOrNull, current.delivered.get(suffix))) {
            return;
        }
        final T value =
                bytesOrNull == null ? null : Encoding.decodeOrNull(prefix.codec(), bytesOrNull, memory.counters());
        if (value != null) {
            current.delivered.put(suffix, bytesOrNull);
        } else if (current.delivered.remove(suffix) == null) {
            return;
        }
        try {
            if (value != null) {
                listener.onPut(current.owner, suffix, value);
            } else {
                listener.onRemove(current.owner, suffix);
            }
        } catch (final Throwable e) {
            onFailure(e);
        }
    }
}
