package io.gossip.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.gossip.Generation;
import io.gossip.InvalidValueException;
import io.gossip.LifecycleException;
import io.gossip.LimitExceededException;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.spi.NioBuffer;
import java.lang.management.ManagementFactory;
import java.util.HexFormat;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DeltaExchangeTest {
    private static final NodeId A = NodeId.of("a");
    private static final NodeId B = NodeId.of("b");
    private static final StoreKey<Long> KEY = StoreKey.int64("k");
    private static final StoreLimits LIMITS = StoreLimits.defaults();

    private final OwnerStore owner = open(A, 5, LIMITS);
    private final DeltaExchange atOwner = new DeltaExchange(owner, B);
    private OwnerStore reader = open(B, 5, LIMITS);
    private DeltaExchange atReader = new DeltaExchange(reader, A);
    private final NioBuffer digest = NioBuffer.allocate(DeltaExchange.DIGEST_LENGTH);
    private final NioBuffer delta = NioBuffer.allocateDirect(1 << 17);

    private static OwnerStore open(final NodeId id, final long counter, final StoreLimits limits) {
        return OwnerStore.create(id, new Generation(counter, 1), KeyedHash.of("c", "v"), limits, 7);
    }

    private int writeDelta(final int maxLength) {
        return atOwner.writeDelta(digest, 0, atReader.writeDigest(digest, 0), delta, 0, maxLength);
    }

    private MergeOutcome roundTrip(final int maxLength) {
        return atReader.merge(delta, 0, writeDelta(maxLength));
    }

    private void writeKeys(final int count, final long value) {
        owner.self().batch(batch -> IntStream.range(0, count).forEach(i -> batch.put(StoreKey.int64("k" + i), value)));
    }

    private void assertConverged() {
        assertEquals(owner.reader().snapshot(A), reader.reader().snapshot(A));
        assertEquals(0, writeDelta(100));
    }

    @Test
    void shouldKeepFormatOne() {
        owner.self().putLong(KEY, 7);
        final byte[] bytes = new byte[writeDelta(100)];
        delta.getBytes(0, bytes);
        assertEquals(MergeOutcome.PUBLISHED, roundTrip(100));
        assertConverged();
        assertEquals(
                "95b514b701020000e03dbfdc739dbbe805000000000000000100000000000000"
                        + "0000000000000000000000000000000001000000000000000100000000000000"
                        + "01000000000000000101006b080000000700000000000000 "
                        + "8072d85a01010000e03dbfdc739dbbe805000000000000000100000000000000"
                        + "01000000000000000100000000000000",
                HexFormat.of().formatHex(bytes) + " " + HexFormat.of().formatHex(digest.byteArray()));
    }

    @Test
    void shouldCatchUpWhenMillionsOfWritesBehind() {
        assertEquals(MergeOutcome.PUBLISHED, roundTrip(100));
        for (long i = 0; i < 2 * LIMITS.maxVersionJump(); i++) {
            owner.self().putLong(KEY, i);
        }
        assertEquals(MergeOutcome.PUBLISHED, roundTrip(100));
        assertConverged();
    }

    @Test
    void shouldPublishWhenTheOwnerWritesFasterThanDeltasCarry() {
        int published = 0;
        for (int i = 0; i < 100; i++) {
            writeKeys(100, i);
            published += roundTrip(350) == MergeOutcome.PUBLISHED ? 1 : 0;
        }
        assertTrue(published >= 5, "a version takes ten deltas, published=" + published);
    }

    @Test
    void shouldNameTheRequiredLengthWhenAnEntryDoesNotFit() {
        owner.self().put(StoreKey.bytes("k"), new byte[65_536]);
        final String message = assertThrows(LimitExceededException.class, () -> writeDelta(65_615))
                .getMessage();
        assertTrue(message.contains("requiredLength=65616"), message);
        assertEquals(MergeOutcome.PUBLISHED, roundTrip(65_616));
        assertConverged();
    }

    @Test
    void shouldRefuseEveryFlippedBitAndTruncation() {
        writeKeys(3, 1);
        final int length = writeDelta(200);
        damage(delta, length, count -> assertEquals(MergeOutcome.REFUSED, atReader.merge(delta, 0, count)));
        damage(
                digest,
                digest.capacity(),
                count -> assertEquals(DeltaExchange.REFUSED, atOwner.writeDelta(digest, 0, count, delta, 0, 200)));
        assertNull(reader.reader().snapshot(A));
        assertEquals(MergeOutcome.PUBLISHED, atReader.merge(delta, 0, length));
    }

    private static void damage(final NioBuffer buffer, final int length, final IntConsumer receiver) {
        for (int i = 0; i < length; i++) {
            receiver.accept(i);
            final byte intact = buffer.getByte(i);
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                buffer.putByte(i, (byte) (intact ^ (1 << bit)));
                receiver.accept(length);
            }
            buffer.putByte(i, intact);
        }
    }

    @Test
    void shouldNeitherRelayNorAcceptTheRecordOfAThirdStore() {
        final DeltaExchange withThird = new DeltaExchange(reader, NodeId.of("c"));
        assertEquals(MergeOutcome.NOT_HELD, withThird.merge(delta, 0, writeDelta(100)));
        assertEquals(DeltaExchange.REFUSED, withThird.writeDelta(digest, 0, digest.capacity(), delta, 0, 100));
    }

    @Test
    void shouldConvergeWhenARefusedRecordFitsAgain() {
        reader = open(B, 5, LIMITS.withMaxKeysPerOwner(4));
        atReader = new DeltaExchange(reader, A);
        writeKeys(8, 1);
        assertEquals(MergeOutcome.STAGED, roundTrip(170));
        assertEquals(MergeOutcome.REFUSED, roundTrip(170));
        assertEquals(ExceededLimit.KEYS, reader.replica().exceeded());
        assertEquals(MergeOutcome.STAGED, roundTrip(170), "the transfer starts again");

        IntStream.range(0, 6).forEach(i -> owner.self().remove(StoreKey.int64("k" + i)));
        assertTrue(owner.self().tryPurge(owner.self().version()));
        assertEquals(MergeOutcome.PUBLISHED, roundTrip(170));
        assertConverged();
    }

    /** Leaves a transfer whose snapshot ends with a value of 300 bytes. */
    private StoreKey<byte[]> beginSnapshotWithLargeValue() {
        final StoreKey<byte[]> large = StoreKey.bytes("large");
        for (int i = 0; i < 2; i++) {
            writeKeys(20, i);
            owner.self().put(large, new byte[300]);
            assertEquals(MergeOutcome.STAGED, roundTrip(350));
        }
        assertEquals(MergeOutcome.STAGED, roundTrip(350));
        assertTrue(owner.replica().usedMemory() > 0);
        return large;
    }

    @Test
    void shouldAbandonASnapshotThatTheReaderHasRefused() {
        reader = open(B, 5, LIMITS.withMaxValueLength(100));
        atReader = new DeltaExchange(reader, A);
        writeKeys(20, 0);
        assertEquals(MergeOutcome.PUBLISHED, roundTrip(1_000));
        final StoreKey<byte[]> large = StoreKey.bytes("large");
        // The reader gets the first delta only at the second attempt, so the snapshot begins at its visible version.
        for (int i = 0; i < 2; i++) {
            writeKeys(20, i);
            owner.self().put(large, new byte[300]);
            writeKeys(15, i);
            writeDelta(600);
        }
        assertEquals(MergeOutcome.REFUSED, roundTrip(600));
        owner.self().remove(large);
        assertEquals(MergeOutcome.PUBLISHED, roundTrip(1_000));
        assertConverged();
    }

    @Test
    void shouldAbandonASnapshotWhenTheBufferStaysTooSmall() {
        owner.self().remove(beginSnapshotWithLargeValue());
        assertThrows(LimitExceededException.class, () -> writeDelta(350));
        assertEquals(MergeOutcome.PUBLISHED, roundTrip(350));
        assertConverged();
    }

    @Test
    void shouldFinishASnapshotWhenTheCallerEnlargesTheBuffer() {
        beginSnapshotWithLargeValue();
        writeKeys(100, 0);
        assertThrows(LimitExceededException.class, () -> writeDelta(350));
        assertThrows(LimitExceededException.class, () -> writeDelta(360));
        assertEquals(MergeOutcome.PUBLISHED, roundTrip(400));
    }

    @Test
    void shouldKeepOneSnapshotOfBrokenConnectionsUntilThePeerIsReleased() {
        for (int connection = 0; connection < 20; connection++) {
            final DeltaExchange sending = new DeltaExchange(owner, B);
            final DeltaExchange receiving = new DeltaExchange(open(B, 5, LIMITS), A);
            for (int i = 0; i < 3; i++) {
                assertEquals(MergeOutcome.STAGED, busyRoundTrip(sending, receiving));
            }
            assertEquals(3_000, (double) owner.replica().usedMemory(), 100);
        }
        owner.replica().release(B);
        assertEquals(0, owner.replica().usedMemory());
    }

    @Test
    void shouldServeTwoReadersThatUseOneIdAtDifferentSpeeds() {
        final DeltaExchange sending = new DeltaExchange(owner, B);
        final DeltaExchange receiving = new DeltaExchange(open(B, 5, LIMITS), A);
        int fast = 0;
        int slow = 0;
        for (int i = 0; i < 1_000; i++) {
            fast += busyRoundTrip(sending, receiving) == MergeOutcome.PUBLISHED ? 1 : 0;
            slow += i % 25 == 0 && busyRoundTrip(atOwner, atReader) == MergeOutcome.PUBLISHED ? 1 : 0;
        }
        assertTrue(fast >= 50 && slow >= 2, "a version takes ten deltas, fast=" + fast + " slow=" + slow);
    }

    @Test
    void shouldServeASlowReaderWhenOthersWithItsIdComeAndGo() {
        int published = 0;
        for (int i = 0; i < 40; i++) {
            published += busyRoundTrip(atOwner, atReader) == MergeOutcome.PUBLISHED ? 1 : 0;
            final DeltaExchange sending = new DeltaExchange(owner, B);
            final DeltaExchange receiving = new DeltaExchange(open(B, 5, LIMITS), A);
            assertTrue(
                    IntStream.range(0, 20).anyMatch(k -> busyRoundTrip(sending, receiving) == MergeOutcome.PUBLISHED));
        }
        assertTrue(published >= 2, "a version takes ten deltas, published=" + published);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldFinishASnapshotWhenTheSpaceIsOftenTooSmall(final boolean isOnOtherChannel) {
        final DeltaExchange cramped = isOnOtherChannel ? new DeltaExchange(owner, B) : atOwner;
        int published = 0;
        for (int i = 0; i < 100; i++) {
            published += busyRoundTrip(atOwner, atReader) == MergeOutcome.PUBLISHED ? 1 : 0;
            for (int attempt = 0; attempt < 2; attempt++) {
                assertThrows(
                        LimitExceededException.class,
                        () -> cramped.writeDelta(digest, 0, atReader.writeDigest(digest, 0), delta, 0, 70));
            }
        }
        assertTrue(published >= 5, "a version takes ten deltas, published=" + published);
    }

    private MergeOutcome busyRoundTrip(final DeltaExchange sending, final DeltaExchange receiving) {
        writeKeys(100, 0);
        return receiving.merge(
                delta, 0, sending.writeDelta(digest, 0, receiving.writeDigest(digest, 0), delta, 0, 350));
    }

    @ParameterizedTest
    @ValueSource(longs = {4, 5})
    void shouldReportARestartWithoutAHigherGeneration(final long counter) {
        writeKeys(1, 1);
        assertEquals(MergeOutcome.PUBLISHED, roundTrip(100));
        final OwnerStore restarted = open(A, counter, LIMITS);
        final DeltaExchange exchange = new DeltaExchange(restarted, B);
        final IntSupplier answer = () -> exchange.writeDelta(digest, 0, atReader.writeDigest(digest, 0), delta, 0, 100);

        final String message =
                assertThrows(LifecycleException.class, answer::getAsInt).getMessage();
        assertTrue(message.endsWith("above 5"), message);
        restarted.self().relive(new Generation(6, 1));
        assertEquals(MergeOutcome.PUBLISHED, atReader.merge(delta, 0, answer.getAsInt()));
    }

    @Test
    void shouldRejectInvalidCalls() {
        assertThrows(InvalidValueException.class, () -> new DeltaExchange(owner, A));
        assertThrows(InvalidValueException.class, () -> atReader.writeDigest(digest, 1));
        assertThrows(InvalidValueException.class, () -> atReader.merge(delta, 0, -1));
        assertThrows(InvalidValueException.class, () -> writeDelta(63));
        reader.replica().release(A);
        assertThrows(LifecycleException.class, () -> atReader.writeDigest(digest, 0));
    }

    @Test
    void shouldAllocateNothingForWholeContinuedAndEmptyDeltas() {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final StoreKey<byte[]> large = StoreKey.bytes("large");
        long allocated = -1;
        // The first pass grows buffers, and the JIT compiler may allocate in any single pass.
        for (int pass = 0; pass < 15 && allocated != 0; pass++) {
            final long before = threads.getCurrentThreadAllocatedBytes();
            for (int i = 0; i < 1_000; i++) {
                owner.self().putLong(KEY, i);
                assertEquals(MergeOutcome.PUBLISHED, roundTrip(2_100));
                owner.self().putLong(KEY, -i);
                owner.self().putBytes(large, delta, 0, 2_000);
                assertEquals(MergeOutcome.STAGED, roundTrip(2_100));
                assertEquals(MergeOutcome.PUBLISHED, roundTrip(2_100));
                assertEquals(0, writeDelta(2_100));
            }
            allocated = threads.getCurrentThreadAllocatedBytes() - before;
        }
        assertEquals(0, allocated);
    }
}
