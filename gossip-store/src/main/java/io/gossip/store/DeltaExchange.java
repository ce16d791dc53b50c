package io.gossip.store;

import io.gossip.Generation;
import io.gossip.InvalidValueException;
import io.gossip.LifecycleException;
import io.gossip.LimitExceededException;
import io.gossip.NodeId;
import io.gossip.spi.Arguments;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.NullMarked;

/**
 * Replicates the own records of two stores over a channel that the caller provides. A store has one instance for each peer or connection. The
 * reader of a record {@linkplain #writeDigest writes a digest}, the owner {@linkplain #writeDelta answers with a delta}, and the reader
 * {@linkplain #merge merges} it. Records of third stores are not relayed.
 *
 * <p>The channel must preserve the boundaries of messages. It may lose, repeat, reorder and damage them. It must be trusted, because
 * messages have a checksum but are not authenticated.
 *
 * <p>All instances of one store must be used by one thread, which is then the store's merging thread. Any thread may read and write the
 * store meanwhile. No method waits for a writer, retains a buffer, or allocates in steady state. An instance keeps an array of up to
 * twice the length of its longest message.
 *
 * <p>An instance needs no closing. If it is dropped during a transfer, the store may keep a snapshot of its own record until a later
 * exchange with that peer needs one, or until {@link Replica#release} is called.
 */
@NullMarked
@SuppressWarnings("exports") // the annotation is optional, so users are not made to depend on its module
public final class DeltaExchange {
    /** The length of a digest in bytes. Every delta is longer, so the length tells the two apart on a shared channel. */
    public static final int DIGEST_LENGTH = ExchangeMessage.DIGEST_LENGTH;

    /** The result of {@link #writeDelta} for a digest that is damaged, has an unknown format, or is meant for another store. */
    public static final int REFUSED = -1;

    private final SelfWriter self;
    private final Replica replica;
    private final NodeId peer;
    private final long selfHash;
    private final long peerHash;
    private final DeltaTransfer transfer;
    private final OwnerDigest digest = new OwnerDigest();
    private final ExchangeMessage message = new ExchangeMessage();

    /** The space that was too small for the last delta, or 0. */
    private int insufficientLength;

    /**
     * Creates this store's end of an exchange. The store holds the peer's record until {@link Replica#release} is called.
     *
     * @param store the local store
     * @param peer the id of the other store, which must have the same {@link KeyedHash} and limits
     * @throws InvalidValueException if an argument is null, or the peer is this store
     * @throws LimitExceededException if the store already holds {@link io.gossip.StoreLimits#maxOwners} records
     */
    public DeltaExchange(final OwnerStore store, final NodeId peer) {
        this.self = Arguments.notNull(store, "store").self();
        this.replica = store.replica();
        this.peer = Arguments.notNull(peer, "peer");
        this.selfHash = store.hash().of(store.reader().selfId());
        this.peerHash = store.hash().of(peer);
        if (peerHash == selfHash) {
            throw new InvalidValueException(
                    "a store cannot be its own peer, peer=" + peer + ": pass the id of the other store");
        }
        if (!replica.hold(peer)) {
            throw new LimitExceededException("the store cannot hold another record, peer=" + peer + " maxOwners="
                    + store.limits().maxOwners() + ": raise the limit, or release a peer");
        }
        this.transfer = replica instanceof PeerReplica own ? own.newTransferTo(peer) : replica.newTransfer();
    }

    /**
     * Writes a digest, which tells the peer how much of its record this store has received.
     *
     * @param buffer receives the digest
     * @param offset where the digest begins
     * @return {@link #DIGEST_LENGTH}
     * @throws InvalidValueException if the buffer is null or the digest does not fit
     * @throws LifecycleException if the peer has been released
     */
    public int writeDigest(final MutableDirectBuffer buffer, final int offset) {
        checkRange(buffer, offset, DIGEST_LENGTH);
        if (!replica.digest(peerHash, digest)) {
            throw new LifecycleException("the peer has been released, peer=" + peer + ": create a new exchange");
        }
        message.encodeDigest(digest, replica instanceof PeerReplica own && own.isOverLimit(peerHash));
        return message.copyTo(buffer, offset);
    }

    /**
     * Writes the entries of this store's record that the peer lacks. If they do not all fit, the delta for the peer's next digest
     * continues this one. The two ranges may overlap.
     *
     * @param digestBuffer holds the peer's digest
     * @param digestOffset where the digest begins
     * @param digestLength the number of bytes received
     * @param buffer receives the delta
     * @param offset where the delta begins
     * @param maxLength the space for the delta. It takes 64 bytes, and each entry takes 15 bytes more than its key and value
     * @return the length of the delta, 0 if the peer is up to date, or {@link #REFUSED}
     * @throws InvalidValueException if a buffer is null, a range is outside its buffer, or {@code maxLength} is less than 64
     * @throws LimitExceededException if the next entry does not fit; the message names the required length
     * @throws LifecycleException if the peer has a later state of this record than this store, because the store was restarted without a
     *     higher generation. {@link SelfWriter#relive} corrects that
     */
    public int writeDelta(
            final DirectBuffer digestBuffer,
            final int digestOffset,
            final int digestLength,
            final MutableDirectBuffer buffer,
            final int offset,
            final int maxLength) {
        checkRange(digestBuffer, digestOffset, digestLength);
        checkRange(buffer, offset, maxLength);
        Arguments.inRange(maxLength, ExchangeMessage.DELTA_HEADER_LENGTH, Integer.MAX_VALUE, "maxLength");
        if (!message.tryDecodeDigest(digestBuffer, digestOffset, digestLength, digest)
                || digest.ownerHash() != selfHash) {
            return REFUSED;
        }
        if (message.isReset() || (maxLength <= insufficientLength && fitsEachEntry(maxLength))) {
            // The transfer may be sending a snapshot, which keeps an obstacle that the record no longer has.
            transfer.reset();
        }
        final CutOutcome outcome = transfer.cut(digest, message.deltaSink(maxLength));
        self.unpin();
        insufficientLength = outcome == CutOutcome.NO_ROOM ? maxLength : 0;
        if (outcome == CutOutcome.NO_ROOM) {
            throw new LimitExceededException("the buffer is too small for the next entry, maxLength=" + maxLength
                    + " requiredLength=" + message.requiredLength() + ": pass a larger buffer");
        }
        if (outcome == CutOutcome.NOTHING) {
            checkPeerIsNotAhead();
            return 0;
        }
        return message.copyTo(buffer, offset);
    }

    /** Returns whether that space suffices for the current record. If not, the caller must offer more anyway, and the snapshot can wait. */
    private boolean fitsEachEntry(final int maxLength) {
        return replica instanceof PeerReplica own
                && own.longestOwnEntry(digest) <= maxLength - ExchangeMessage.DELTA_HEADER_LENGTH;
    }

    /** A peer that is ahead would ignore this store's writes without any sign. */
    private void checkPeerIsNotAhead() {
        final long counter = digest.counter();
        final long nonce = digest.nonce();
        final long version = digest.frontier();
        replica.visible(selfHash, digest);
        self.unpin();
        final int order = Generation.compare(counter, nonce, digest.counter(), digest.nonce());
        if (order > 0 || (order == 0 && version > digest.frontier())) {
            throw new LifecycleException("the peer has a later state of this store's record, peer=" + peer
                    + " generation=" + self.generation() + ": use a generation counter above " + counter);
        }
    }

    /**
     * Merges a delta from the peer. Readers see its entries once they complete a version of the peer's record.
     *
     * @param buffer holds the delta
     * @param offset where the delta begins
     * @param length the number of bytes received
     * @return {@link MergeOutcome#PUBLISHED} if a new version is visible; {@link MergeOutcome#STAGED} if a further delta is needed; {@link
     *     MergeOutcome#IGNORED} if the delta is a duplicate or out of order; {@link MergeOutcome#NOT_HELD} if it comes from another store
     *     or a released peer; {@link MergeOutcome#REFUSED} if it is damaged, has an unknown format, or {@linkplain Replica#exceeded
     *     exceeds a limit} of this store
     * @throws InvalidValueException if the buffer is null or the range is outside it
     */
    public MergeOutcome merge(final DirectBuffer buffer, final int offset, final int length) {
        checkRange(buffer, offset, length);
        if (!message.tryDecodeDelta(buffer, offset, length)) {
            return MergeOutcome.REFUSED;
        }
        if (message.ownerHash() != peerHash) {
            return MergeOutcome.NOT_HELD;
        }
        if (replica.isDoubted(message)) {
            // Rule J: the sender is the owner, so the delta confirms its own version.
            replica.heard(peer, message.counter(), message.nonce(), message.targetVersion());
        }
        final MergeOutcome outcome = replica.merge(message);
        if (outcome == MergeOutcome.REFUSED && replica.exceeded() != null) {
            restartTransfer();
        }
        return outcome;
    }

    /**
     * Drops the peer's stage, which may exceed a limit although the record does not. No timer counts the rounds of rule L here, so they
     * are counted at once. Rounds also let the store ask for direct memory again.
     */
    private void restartTransfer() {
        do {
            replica.onRound(ownerHash -> ownerHash != peerHash);
        } while (replica.digest(peerHash, digest) && digest.isStaged());
    }

    private static void checkRange(final DirectBuffer buffer, final int offset, final int length) {
        Arguments.inRange(offset, 0, Arguments.notNull(buffer, "buffer").capacity(), "offset");
        Arguments.inRange(length, 0, buffer.capacity() - offset, "length");
    }
}
