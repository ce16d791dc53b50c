package io.gossip.stress;

import io.gossip.store.ChunkBuffer;
import io.gossip.store.EntryVisitor;
import io.gossip.store.OwnerStore;
import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.ZZ_Result;

/**
 * Deltas that are appended to an indexed record, compact it several times and reuse the freed blocks, against a reader
 * that copies the whole record and is therefore slower than the merges. Each delta writes two keys, and a value is made of its version, so each read
 * can be checked against the version that it reports.
 */
@JCStressTest
@Outcome(
        id = "true, true",
        expect = Expect.ACCEPTABLE,
        desc = "each read is one whole version, and none is older than the last")
@State
public class CompactionStress implements EntryVisitor {
    private static final int KEYS = 20;
    private static final int DELTAS = 24;
    private static final int VALUE_LENGTH = 24;

    private final Meeting meeting = new Meeting(2);
    private final OwnerStore store = Rounds.store();
    private final ChunkBuffer[] deltas = new ChunkBuffer[DELTAS];

    // What the reader has found in the current read.
    private int entries;
    private long lastVersion;
    private boolean isIntact = true;

    /** The first version has all keys. */
    public CompactionStress() {
        store.replica().hold(Rounds.OWNER);
        store.replica().merge(chunk(0, KEYS));
        Arrays.setAll(deltas, i -> chunk(KEYS + 2 * i, KEYS + 2 * i + 2));
    }

    /** Write v fills the value of key (v - 1) mod KEYS with v. */
    private static ChunkBuffer chunk(final int from, final int to) {
        final ChunkBuffer chunk = ChunkBuffer.unlimited().begin(Rounds.HASH.of(Rounds.OWNER), 1, 1, from, to, 0, 0);
        for (int version = from + 1; version <= to; version++) {
            final byte[] value = new byte[VALUE_LENGTH];
            Arrays.fill(value, (byte) version);
            chunk.set(version, Rounds.key((version - 1) % KEYS).name(), value);
        }
        chunk.end(to);
        return chunk;
    }

    /** The merging thread. */
    @Actor
    public void merge() {
        meeting.arrive();
        for (final ChunkBuffer delta : deltas) {
            store.replica().merge(delta);
        }
    }

    /** The reader, which alternates between the whole record and one key. */
    @Actor
    public void read(final ZZ_Result result) {
        meeting.arrive();
        result.r2 = true;
        for (int looks = 0; looks < Rounds.LOOKS; looks++) {
            final long before = lastVersion;
            entries = 0;
            store.reader().forEachEntry(Rounds.OWNER, this);
            isIntact &= entries == KEYS && lastVersion % 2 == 0;
            result.r2 &= lastVersion >= before;
            final boolean isFound = store.reader()
                    .read(Rounds.OWNER, Rounds.key(0), (counter, nonce, version, buffer, offset, length) -> {
                        isIntact &=
                                version % 2 == 0 && isFilled(buffer, offset, length, version - (version - 1) % KEYS);
                        result.r2 &= version >= lastVersion;
                    });
            isIntact &= isFound;
        }
        result.r1 = isIntact;
    }

    @Override
    public void onEntry(
            final long version,
            final int kind,
            final DirectBuffer buffer,
            final int keyOffset,
            final int keyLength,
            final int valueOffset,
            final int valueLength) {
        isIntact &=
                (entries++ == 0 || version == lastVersion + 1) && isFilled(buffer, valueOffset, valueLength, version);
        lastVersion = version;
    }

    private static boolean isFilled(final DirectBuffer buffer, final int offset, final int length, final long version) {
        return length == VALUE_LENGTH
                && buffer.getByte(offset) == (byte) version
                && buffer.getByte(offset + length - 1) == (byte) version;
    }
}
