package io.gossip.store;

import io.gossip.Batch;
import io.gossip.Generation;
import io.gossip.StoreKey;
import io.gossip.Topic;
import io.gossip.ValueCodec;
import io.gossip.spi.Arguments;
import io.gossip.spi.annotation.Internal;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;

/**
 * Writes this node's own record. Any thread, where nothing else is said; a write is visible to every reader at return.
 * Replacing a value of up to 64 bytes by another such value is lock-free, if neither has a time to live, with the exceptions
 * that {@link io.gossip.GossipStore} lists. Other writes are serialised by a lock, which overwrites wait for while it is held
 * for such a write. Neither readers nor the merging thread wait for it.
 * Validation comes first: a call that throws has changed nothing.
 */
public interface SelfWriter {
    /**
     * Writes a value of this node.
     *
     * @throws io.gossip.InvalidValueException when an argument is null
     * @throws io.gossip.LimitExceededException when the value is too long, or there would be too many live keys
     */
    <T> void put(StoreKey<T> key, T value);

    /**
     * Writes a value that this node deletes by itself after a time.
     *
     * @param ttl 1 millisecond to 3,650 days; counted from the next {@link #expire} on, until another write of the key
     * @throws io.gossip.InvalidValueException when an argument is null or the time out of range
     * @throws io.gossip.LimitExceededException when the value is too long, or there would be too many live keys
     */
    <T> void put(StoreKey<T> key, T value, Duration ttl);

    /**
     * Writes a value of 8 bytes without allocating.
     *
     * @param key the key; its codec is not used
     * @param bits the value, stored little endian
     * @throws io.gossip.InvalidValueException if the key is null
     * @throws io.gossip.LimitExceededException if the value is too long, or there would be too many live keys
     */
    default void putLong(final StoreKey<?> key, final long bits) {
        put(StoreKey.int64(Arguments.notNull(key, "key").name()), bits);
    }

    /**
     * Writes a copy of some bytes as a value without allocating.
     *
     * @param key the key; its codec is not used
     * @param buffer holds the value
     * @param offset where the value starts
     * @param length the length of the value in bytes
     * @throws io.gossip.InvalidValueException if an argument is null or the range is outside the buffer
     * @throws io.gossip.LimitExceededException if the value is too long, or there would be too many live keys
     */
    default void putBytes(final StoreKey<?> key, final DirectBuffer buffer, final int offset, final int length) {
        put(
                StoreKey.bytes(Arguments.notNull(key, "key").name()),
                ValueCodec.bytes().decode(buffer, offset, length));
    }

    /**
     * Deletes what is over its time, in one publish. Merging thread; never waits.
     *
     * @return nanoseconds until it is to be called again, soon when another write is under way, a second when there is no
     *     memory for the deletion now; {@link Long#MAX_VALUE}
     *     when there is nothing to wait for
     */
    long expire(long nowNs);

    /**
     * Does a bounded part of {@link #expire}: about a thousand keys, or more to complete a batch or to keep up with the writers.
     *
     * @param nowNs the current time
     * @return the same as {@link #expire}, or 0 if work remains
     * @hidden
     */
    @Internal
    default long expireSome(final long nowNs) {
        return expire(nowNs);
    }

    /**
     * Gives a value that is there a time to live, without writing it: one that was restored.
     *
     * @param leftNs 1 to 3,650 days; counted from the next {@link #expire} on, until another write of the key
     * @return whether there is such a value; if not, nothing has happened
     * @throws io.gossip.InvalidValueException when the key is null or the time out of range
     */
    boolean limitTime(StoreKey<?> key, long leftNs);

    /**
     * Waits for its turn. What is left of times that no {@link #expire} has seen yet is all of them.
     *
     * @param nowNs in the time of {@link #expire}
     * @param visitor called for each key that has a time to live
     */
    void forEachTimeLeft(long nowNs, TimeLeftVisitor visitor);

    /**
     * Returns what {@link #forEachTimeLeft} reports for one key. Takes the writers' lock.
     *
     * @param key the key
     * @param nowNs the current time, by the clock of {@link #expire}
     * @return the remaining nanoseconds, at least 1, or 0 if the key has no time to live
     */
    default long timeLeftNs(final StoreKey<?> key, final long nowNs) {
        final long[] found = {0};
        forEachTimeLeft(nowNs, (name, leftNs) -> found[0] = name.equals(key.name()) ? leftNs : found[0]);
        return found[0];
    }

    /**
     * Waits for its turn and keeps it: what a look reads of this record, and of its times to live, is one state. Writers wait
     * for it as they wait for each other, so it is to copy and nothing else.
     *
     * @return what the look returned
     */
    <T> T inTurn(Supplier<T> look);

    /**
     * Copies the entries above a version together with their times to live. Holds the writers' lock while it copies, but does
     * not delay lock-free overwrites.
     *
     * @param versionExclusive 0 for the whole record
     * @param expiringKeys further keys whose times to live are wanted
     * @param nowNs the current time, by the clock of {@link #expire}
     * @return the copy, which includes every write that returned before this call
     */
    default RecordCopy copyAfter(final long versionExclusive, final List<String> expiringKeys, final long nowNs) {
        throw new UnsupportedOperationException("this implementation cannot copy its record");
    }

    /** {@return rises with every write that has a time to live: then {@link #expire} is to be called} */
    long expiryChanges();

    /**
     * {@return whether there was a live value; without one nothing is written}
     *
     * @throws io.gossip.InvalidValueException when the key is null
     */
    boolean remove(StoreKey<?> key);

    /**
     * One publish for all writes of the batch; without any nothing is written. The last write of each key counts.
     *
     * @param writes called once, on this thread; when it throws, nothing is written
     * @throws io.gossip.InvalidValueException when it is null
     * @throws io.gossip.LimitExceededException when there would be too many keys
     */
    void batch(Consumer<Batch> writes);

    /**
     * Publishes an event to whoever holds this record.
     *
     * @return its number, from 1
     * @throws io.gossip.InvalidValueException when an argument is null
     * @throws io.gossip.BackPressureException when earlier ones need their place for longer
     * @throws io.gossip.LimitExceededException when it is too long, or this node publishes none
     * @throws io.gossip.LifecycleException when there is {@linkplain EventLog#shut nobody} to hear of it
     */
    default <T> long publish(final Topic<T> topic, final T value) {
        throw new UnsupportedOperationException("this implementation does not support events, topic=" + topic);
    }

    /**
     * Nothing is written here any more: each write is refused, with a reason. What deletes a key that is not there is no write.
     *
     * @param reason fact, values, and what to do about it
     */
    default void refuseWrites(final String reason) {
        throw new UnsupportedOperationException("this implementation cannot refuse writes, reason=" + reason);
    }

    /**
     * Does nothing while writes are taken.
     *
     * @throws io.gossip.LimitExceededException when {@linkplain #refuseWrites they are refused}
     */
    default void requireWritable() {}

    /** {@return which events there are} */
    default EventLog events() {
        throw new UnsupportedOperationException("this implementation does not support events");
    }

    /**
     * Empties all events; only the number of the last stays. Never waits: for the merging thread.
     *
     * @return false when another write is under way, or there is no memory for it: try again
     */
    default boolean tryCleanEvents() {
        return true;
    }

    /** {@return the present life} */
    Generation generation();

    /** {@return number of the last write of the present life, 0 before the first} */
    long version();

    /** {@return the version that the {@link Replica} offers to peers: {@link #version} without the overwrites that await a fold} */
    default long foldedVersion() {
        return version();
    }

    /**
     * Moves the lock-free overwrites into the log, from which peers are served. For the merging thread; never waits.
     *
     * @return whether the log has every write that returned before this call; if not, another thread holds the writers' lock
     */
    default boolean tryFold() {
        return true;
    }

    /**
     * Chooses when overwrites are folded. By default the {@link Replica} folds each time it reads this record. For the
     * merging thread.
     *
     * @param isExplicit whether the caller takes over, by calling {@link #tryFold} at its own pace
     */
    default void foldExplicitly(final boolean isExplicit) {}

    /** Lets writers reuse the memory that the {@link Replica} read last. For the merging thread, before it sleeps. */
    default void unpin() {}

    /**
     * Frees what this record holds of the JVM's heap budget for overwrites. Takes the writers' lock. The record stays usable.
     *
     * @hidden
     */
    @Internal
    default void releaseSharedHeap() {}

    /**
     * Exempts this record from that budget, so that a simulation does not depend on other stores. Call it before the first write.
     *
     * @hidden
     */
    @Internal
    default void ignoreSharedHeap() {}

    /**
     * Whether a purge up to a version would do something. An owner notes its {@link #version} now and after the grace
     * time asks this with the number it noted. Merging thread.
     *
     * @param version any number
     * @return whether there is a tombstone of that version or below
     */
    boolean hasTombstoneUpTo(long version);

    /**
     * The owner's purge: a numbered write after which tombstones of version {@code upToVersion} and below are gone,
     * here at once and on every replica that sees it. Only the owner purges. Never waits: for the merging thread.
     *
     * @param upToVersion 1 to {@link #version}; nothing is written when a purge went as far already
     * @return whether anything was written; false also when another write is under way: try again
     * @throws io.gossip.InvalidValueException when out of range
     */
    boolean tryPurge(long upToVersion);

    /**
     * Starts a new life that republishes the live keys as writes 1..n, in one publish.
     *
     * @param next above the present life
     * @throws io.gossip.InvalidValueException when it is not
     */
    void relive(Generation next);

    /**
     * The same without waiting for other writers: for the merging thread.
     *
     * @return false when another write is under way: nothing has happened, try again
     */
    boolean tryRelive(Generation next);

    /**
     * Whether a claim about this node is ahead of it (G'): a higher life, or a higher version of the present one, and
     * not so far ahead that following it would burn the counter (J). Merging thread.
     */
    boolean isOutbidBy(long counter, long nonce, long version);
}
