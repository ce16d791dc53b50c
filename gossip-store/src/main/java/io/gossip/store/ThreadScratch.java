package io.gossip.store;

import io.gossip.NodeId;
import io.gossip.NodeValueVisitor;
import io.gossip.StoreKey;
import io.gossip.ValueVisitor;
import java.lang.ref.WeakReference;
import org.agrona.DirectBuffer;

/**
 * The working memory with which one thread reads or writes without allocating. Visitors and codecs may call the store
 * again, so there is one instance for each thread and depth of nesting.
 *
 * <p>It may be as large as the largest record that the thread has read, and it refers to a store, keys and codecs. Pooled
 * threads outlive all of these, so a thread holds it weakly and the next garbage collection may take it.
 */
final class ThreadScratch implements ValueVisitor {
    private static final ThreadLocal<WeakReference<ThreadScratch>> OF_THREAD = new ThreadLocal<>();

    private static final int KEYS = 16;

    private final View view = new View();
    private final KnownKey[] keys = new KnownKey[KEYS];
    private final CopyBuffer copy = new CopyBuffer();
    private final SelfWrite write = new SelfWrite();
    private final OverwriteList overwrites = new OverwriteList();
    private final VersionReader versionReader = new VersionReader(view, copy, overwrites);
    private SelfBatch batch;
    private NodeId visitedOwner;
    private NodeValueVisitor ownerVisitor;
    private ThreadScratch inner;
    private boolean isInUse;

    private ThreadScratch() {}

    /** Returns an unused instance of this thread, which the caller must {@link #release}. */
    static ThreadScratch take() {
        final WeakReference<ThreadScratch> held = OF_THREAD.get();
        ThreadScratch scratch = held == null ? null : held.get();
        if (scratch == null) {
            scratch = new ThreadScratch();
            OF_THREAD.set(new WeakReference<>(scratch));
        }
        while (scratch.isInUse) {
            if (scratch.inner == null) {
                scratch.inner = new ThreadScratch();
            }
            scratch = scratch.inner;
        }
        scratch.isInUse = true;
        return scratch;
    }

    void release() {
        isInUse = false;
        if (ownerVisitor != null) {
            visit(null, null);
        }
    }

    /** Forwards the values that this receives from now on to a visitor, as those of an owner. */
    void visit(final NodeId owner, final NodeValueVisitor visitor) {
        visitedOwner = owner;
        ownerVisitor = visitor;
    }

    @Override
    public void onValue(
            final long counter,
            final long nonce,
            final long version,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        ownerVisitor.onValue(visitedOwner, counter, nonce, version, buffer, offset, length);
    }

    View view() {
        return view;
    }

    CopyBuffer copy() {
        return copy;
    }

    OverwriteList overwrites() {
        return overwrites;
    }

    VersionReader versionReader() {
        return versionReader;
    }

    SelfWrite write() {
        return write;
    }

    SelfBatch batch() {
        if (batch == null) {
            batch = new SelfBatch();
        }
        return batch;
    }

    /** Returns a key prepared for lookups in a store. It is valid until the next call. */
    KnownKey key(final StoreKey<?> wanted, final SlotHash hash) {
        final int place = wanted.hashCode() & (KEYS - 1);
        if (keys[place] == null) {
            keys[place] = new KnownKey();
        }
        return keys[place].of(wanted, hash);
    }
}
