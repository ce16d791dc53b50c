package io.gossip.store;

import io.gossip.Batch;
import io.gossip.Generation;
import io.gossip.InvalidValueException;
import io.gossip.LimitExceededException;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.Topic;
import io.gossip.spi.Arguments;
import io.gossip.store.memory.Memory;
import io.gossip.store.memory.Segment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;

/**
 * This node's own record. A writer encodes its values first and then takes a lock, under which it gives them versions and
 * has {@link SelfLog} publish them. No code of the application runs under the lock. Readers never take it, and the merging
 * thread only tries it.
 */
final class SelfRecord extends OwnerRecord implements SelfWriter {
    /** The merging thread tries again after this time if a writer holds the lock. */
    private static final long RETRY_NS = 1_000_000;

    /** The merging thread tries again after this time if there is no memory for its write. */
    private static final long NO_ROOM_RETRY_NS = 10_000_000_000L;

    // Bounds of one backoff, in spin-wait hints. All backoffs together take some tens of microseconds.
    private static final int MIN_SPINS = 64;
    private static final int MAX_SPINS = 1 << 10;

    private final StoreLimits limits;
    private final SelfRules rules;
    private final ReentrantLock lock = new ReentrantLock();

    // Guarded by the lock.
    private final Writes writes;
    private final View present;
    private final SelfLog log;
    private final Expiries expiries = new Expiries();
    private final EventLog events;
    private final SelfWrite primitive = new SelfWrite();

    // Used by the merging thread.
    private final View pinnedView = new View();

    // Why writes are refused, null while they are accepted.
    private volatile String refusal;

    /** Creates the record from an image: a generation and its writes so far, as a complete chunk from version 0. */
    SelfRecord(
            final NodeId id,
            final long ownerHash,
            final StoreLimits limits,
            final SelfRules rules,
            final SlotHash slotHash,
            final ChunkSource image) {
        super(id, ownerHash, new Memory(limits.maxMemory(), true));
        this.limits = limits;
        this.rules = rules;
        this.writes = new Writes(slotHash);
        this.present = writes.base();
        this.log = new SelfLog(this, limits, rules, writes);
        this.events = new EventLog(id, image.nonce(), rules);
        if (!ChunkEntries.read(image, limits, writes)) {
            throw new InvalidValueException("no sound image of this node's record, image=" + image);
        }
        log.publishGeneration(image.counter(), image.nonce(), image.toVersion());
        writes.letGo();
    }

    @Override
    public <T> void put(final StoreKey<T> key, final T value) {
        putFor(key, value, 0);
    }

    @Override
    public <T> void put(final StoreKey<T> key, final T value, final Duration ttl) {
        putFor(key, value, SelfWrite.ttlNs(ttl));
    }

    private <T> void putFor(final StoreKey<T> key, final T value, final long ttlNs) {
        final ThreadScratch scratch = ThreadScratch.take();
        try {
            writeValue(scratch.write().put(key, value, ttlNs, limits));
        } finally {
            scratch.release();
        }
    }

    /** No code of the application encodes a primitive, so that happens under the lock and needs no buffer of the thread. */
    @Override
    public void putLong(final StoreKey<?> key, final long bits) {
        lockForWrite();
        try {
            writeValueLocked(primitive.putLong(key, bits, limits));
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void putBytes(final StoreKey<?> key, final DirectBuffer buffer, final int offset, final int length) {
        final ThreadScratch scratch = ThreadScratch.take();
        try {
            writeValue(scratch.write().putBytes(key, buffer, offset, length, limits));
        } finally {
            scratch.release();
        }
    }

    @Override
    public boolean remove(final StoreKey<?> key) {
        final ThreadScratch scratch = ThreadScratch.take();
        try {
            return write(scratch.write().remove(key, limits).asBatch());
        } finally {
            scratch.release();
        }
    }

    @Override
    public void batch(final Consumer<Batch> consumer) {
        Arguments.notNull(consumer, "writes");
        final SelfBatch batch = new SelfBatch(limits);
        try {
            consumer.accept(batch);
        } finally {
            batch.end();
        }
        write(batch.writes());
    }

    @Override
    public <T> long publish(final Topic<T> topic, final T value) {
        final List<SelfWrite> event =
                new SelfWrite().event(topic, value, limits).asBatch();
        lock.lock();
        try {
            writeLocked(event);
            return events.last();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Spins with exponential backoff before it parks. Waking a parked thread costs the lock's holder as much as many writes,
     * and the backoff lets it write several times while the log is in its cache.
     */
    private void lockForWrite() {
        for (int spins = MIN_SPINS; !lock.tryLock(); spins *= 2) {
            if (spins > MAX_SPINS) {
                lock.lock();
                return;
            }
            for (int i = 0; i < spins; i++) {
                Thread.onSpinWait();
            }
        }
    }

    private void writeValue(final SelfWrite value) {
        lockForWrite();
        try {
            writeValueLocked(value);
        } finally {
            lock.unlock();
        }
    }

    private void writeValueLocked(final SelfWrite value) {
        final boolean isPlain = value.ttlNs() == 0 && refusal == null && !expiries.contains(value.key());
        if (!isPlain || !log.tryOverwrite(value)) {
            writeLocked(value.asBatch());
        }
    }

    private boolean write(final List<SelfWrite> batch) {
        lockForWrite();
        try {
            return writeLocked(batch);
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether anything was written. */
    private boolean writeLocked(final List<SelfWrite> batch) {
        boolean isVisible = false;
        try {
            assignVersions(batch);
            if (writes.end() == 0) {
                return false;
            }
            requireWritable();
            expiries.makeRoom(batch); // before the publish, or a failure would leave a value that never expires
            log.publish();
            isVisible = true;
            events.commit();
            return true;
        } finally {
            expiries.onWritten(batch, isVisible);
            writes.letGo();
        }
    }

    /** Deleting a key that has no value is not a write. */
    private void assignVersions(final List<SelfWrite> batch) {
        begin();
        events.begin();
        long version = present.version();
        for (int i = 0; i < batch.size(); i++) {
            final SelfWrite write = batch.get(i);
            if (write.isEvent()) {
                events.add(write, writes, ++version);
                continue;
            }
            write.addTo(writes, version + 1);
            if (write.isRemoval() && !replacesValue()) {
                writes.removeLast();
            } else {
                version++;
            }
        }
        events.makeRoom(writes, version);
    }

    private void begin() {
        writes.begin(memory(), address());
    }

    private boolean replacesValue() {
        final int row = writes.replacedRow(writes.end() - 1);
        return row != View.ABSENT && present.isValue(row);
    }

    @Override
    public void refuseWrites(final String reason) {
        refusal = Arguments.notNull(reason, "reason");
    }

    @Override
    public void requireWritable() {
        final String reason = refusal;
        if (reason != null) {
            throw new LimitExceededException(reason);
        }
    }

    @Override
    public EventLog events() {
        return events;
    }

    @Override
    public boolean tryCleanEvents() {
        if (!tryLock()) {
            return false;
        }
        try {
            begin();
            events.begin();
            if (events.cleanAll(writes, present.version()) > present.version()) {
                log.publish();
                events.commit();
            }
            return true;
        } catch (final LimitExceededException e) {
            return false;
        } finally {
            endTry();
        }
    }

    @Override
    public long expire(final long nowNs) {
        if (!tryLock()) {
            return RETRY_NS;
        }
        try {
            final List<StoreKey<?>> due = expiries.due(nowNs);
            if (!due.isEmpty()) {
                final List<SelfWrite> removals = new ArrayList<>(due.size());
                due.forEach(key -> removals.add(new SelfWrite().remove(key, limits)));
                writeLocked(removals);
            }
            return expiries.leftNs(nowNs);
        } catch (final LimitExceededException e) {
            return NO_ROOM_RETRY_NS;
        } finally {
            endTry();
        }
    }

    @Override
    public boolean limitTime(final StoreKey<?> key, final long leftNs) {
        Arguments.notNull(key, "key");
        final long ttlNs = SelfWrite.ttlNs(leftNs);
        lock.lock();
        try {
            begin();
            new SelfWrite().remove(key, limits).addTo(writes, 1); // only looks the key up
            final boolean hasValue = replacesValue();
            if (hasValue) {
                expiries.limit(key, ttlNs);
            }
            return hasValue;
        } finally {
            writes.letGo();
            lock.unlock();
        }
    }

    @Override
    public void forEachTimeLeft(final long nowNs, final TimeLeftVisitor visitor) {
        Arguments.notNull(visitor, "visitor");
        lock.lock();
        try {
            expiries.forEach(nowNs, visitor);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public long timeLeftNs(final StoreKey<?> key, final long nowNs) {
        Arguments.notNull(key, "key");
        lock.lock();
        try {
            return expiries.leftNs(key, nowNs);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public <T> T inTurn(final Supplier<T> look) {
        Arguments.notNull(look, "look");
        lock.lock();
        try {
            return look.get();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public long expiryChanges() {
        return expiries.changes();
    }

    /** Takes the lock for the merging thread, which waits neither for a writer nor for memory. */
    private boolean tryLock() {
        final boolean isLocked = lock.tryLock();
        if (isLocked) {
            memory().mayWait(false);
        }
        return isLocked;
    }

    private void endTry() {
        writes.letGo();
        memory().mayWait(true);
        lock.unlock();
    }

    @Override
    boolean show(final View view) {
        return view.wrap(memory(), log.pin());
    }

    @Override
    public Generation generation() {
        while (true) {
            final long publish = lastPublish();
            final Segment segment = memory().segment(address(publish));
            final int base = segment.offset(address(publish));
            final long counter = segment.bytes().getLong(base + ViewDescriptor.COUNTER_OFFSET);
            final long nonce = segment.bytes().getLong(base + ViewDescriptor.NONCE_OFFSET);
            if (isStill(publish)) {
                return new Generation(counter, nonce);
            }
        }
    }

    @Override
    public long version() {
        while (true) {
            final long publish = lastPublish();
            final Segment segment = memory().segment(address(publish));
            final int base = segment.offset(address(publish));
            final int rows = ViewDescriptor.committedRows(View.commitAt(segment.bytes(), base));
            final long version = View.versionAt(segment.bytes(), base, rows);
            if (isStill(publish)) {
                return version;
            }
        }
    }

    @Override
    public boolean hasTombstoneUpTo(final long version) {
        final View view = pinnedView;
        show(view);
        for (int row = view.firstAfter(view.purgeFloor());
                row < view.rows() && view.rowVersion(row) <= version;
                row = view.currentFrom(row + 1)) {
            if (view.isTombstone(row)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public boolean tryPurge(final long upToVersion) {
        Arguments.inRange(upToVersion, 1, version(), "upToVersion");
        if (!tryLock()) {
            return false;
        }
        try {
            begin();
            if (!rules.isPurgeForward(present, upToVersion)) {
                return false;
            }
            log.addPurge(upToVersion, present.version() + 1);
            log.publish();
            return true;
        } catch (final LimitExceededException e) {
            return false;
        } finally {
            endTry();
        }
    }

    @Override
    public void relive(final Generation next) {
        Arguments.notNull(next, "next");
        lock.lock();
        try {
            beginGeneration(next);
        } finally {
            writes.letGo();
            lock.unlock();
        }
    }

    @Override
    public boolean tryRelive(final Generation next) {
        Arguments.notNull(next, "next");
        if (!tryLock()) {
            return false;
        }
        try {
            beginGeneration(next);
            return true;
        } catch (final LimitExceededException e) {
            return false;
        } finally {
            endTry();
        }
    }

    private void beginGeneration(final Generation next) {
        begin();
        if (present.compareLife(next.counter(), next.nonce()) >= 0) {
            throw new InvalidValueException(
                    "not above the present generation, next=" + next + " present=" + present.generation());
        }
        writes.clear(); // the new generation has no base, and the flyweight keeps showing the old one
        rules.republish(present, writes);
        log.publishGeneration(next.counter(), next.nonce(), writes.end());
    }

    @Override
    public boolean isOutbidBy(final long counter, final long nonce, final long version) {
        show(pinnedView);
        if (counter < 0 || version < 0 || rules.isCounterUnbelievable(pinnedView, counter)) {
            return false;
        }
        return rules.isHigherLife(pinnedView, counter, nonce)
                || rules.isHigherVersion(pinnedView, counter, nonce, version);
    }
}
