package io.gossip.core.messenger.unicast.channel;

import io.gossip.store.SelfWriter;
import java.util.function.LongConsumer;

/**
 * Numbers this node's direct messages and queries. The numbers must also rise from one process to the next. They come in blocks of 32,768,
 * and begin no lower than the block whose index is the generation's counter. That suffices if the counter is the wall clock in
 * milliseconds. The counter of a durable node rises only by one, so that node also reserves its blocks in the journal. In any other case,
 * the peers' refusals make this node skip ahead. Survives a stop and start. Protocol thread only.
 */
public final class SequenceNumbers {
    private static final int BLOCK_SHIFT = 15;
    private static final long BLOCK_LENGTH = 1L << BLOCK_SHIFT;
    private static final long MAX_BLOCK = 1L << 47;

    /** No peer can move the numbers beyond this, which leaves half of their range. */
    public static final long MAX_SKIP_TARGET = MAX_BLOCK << BLOCK_SHIFT;

    /** Reservations stay at least half this far ahead, so that no letter needs to wait for the disk. */
    private static final long RESERVED_BLOCKS = 128;

    /** No process uses this many blocks. A longer skip is not stored, so that a forged refusal cannot outlast a restart. */
    private static final long MAX_USED_BLOCKS = 1L << 29;

    private final SelfWriter record;
    private LongConsumer reserverOrNull;
    private long firstBlock;
    private long reservedBlock;
    private long last;
    private int session;

    private long skippedTo;
    private long skipLength = BLOCK_LENGTH;

    public SequenceNumbers(final SelfWriter record) {
        this.record = record;
    }

    /** Begins no lower than a block, and passes the highest block that may be used to the reserver whenever it rises. */
    public void resume(final long block, final LongConsumer reserver) {
        firstBlock = block;
        reserverOrNull = reserver;
    }

    /** Returns the random number by which peers recognize this process. It is never 0. */
    public int session() {
        if (session == 0) {
            session = (int) record.generation().nonce() | 1;
        }
        return session;
    }

    /** Returns the number that {@link #next} would return. */
    public long peek() {
        return Math.max(last + 1, lowestBlock() << BLOCK_SHIFT);
    }

    private long lowestBlock() {
        return Math.min(MAX_BLOCK, Math.max(firstBlock, record.generation().counter()));
    }

    public long next() {
        last = peek();
        final long block = last >> BLOCK_SHIFT;
        if (reserverOrNull != null
                && block + RESERVED_BLOCKS / 2 > reservedBlock
                && block - lowestBlock() < MAX_USED_BLOCKS) {
            reservedBlock = block + RESERVED_BLOCKS;
            reserverOrNull.accept(reservedBlock);
        }
        return last;
    }

    /** Continues above a number that a peer has seen, with a margin for those that only other peers have seen. */
    public void skipPast(final long used) {
        if (used >= last) {
            last = Math.max(last, Math.min(MAX_SKIP_TARGET, used) + BLOCK_LENGTH);
        }
    }

    /** Skips twice as far each time, because a peer has taken a new number for an old one without saying where to continue. */
    public void onRejected(final long number) {
        if (number > skippedTo && last < MAX_SKIP_TARGET) {
            last = Math.min(MAX_SKIP_TARGET, last + skipLength);
            skippedTo = last;
            skipLength *= 2;
        }
    }
}
