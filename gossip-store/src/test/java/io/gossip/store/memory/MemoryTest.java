package io.gossip.store.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.spi.NioBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class MemoryTest {
    private static final long PLENTY = 64L << 20;

    /** A block that is in use, filled with a byte of its own to its last. */
    private record Block(long address, int length, byte fill) {
        void fill(final Memory memory) {
            final Segment segment = memory.segment(address);
            segment.buffer().setMemory(segment.offset(address), length, fill);
        }

        boolean isIntact(final Memory memory) {
            final NioBuffer buffer = memory.segment(address).buffer();
            final int offset = memory.segment(address).offset(address);
            for (int i = 0; i < length; i++) {
                if (buffer.getByte(offset + i) != fill) {
                    return false;
                }
            }
            return true;
        }
    }

    @Test
    void shouldPredictWhetherFreeingBlocksMakesRoomForARefusedOne() {
        final SplittableRandom random = new SplittableRandom(1);
        final int rounds = 200;
        int fitted = 0;
        for (int round = 0; round < rounds; round++) {
            final Memory memory = new Memory(300_000, true);
            final int maxLength = round % 2 == 0 ? 5_000 : 90_000;
            final List<Long> blocks = new ArrayList<>();
            for (long address = memory.allocate(100);
                    address != Memory.NONE;
                    address = memory.allocate(random.nextInt(maxLength))) {
                blocks.add(address);
                if (random.nextInt(4) == 0) {
                    memory.free(blocks.remove(random.nextInt(blocks.size())));
                }
            }
            final int length = memory.refusedLength() + random.nextInt(10_000);
            if (memory.allocate(length) != Memory.NONE) {
                continue; // a segment of its own needs less room than a shared one
            }
            final long[] freed = blocks.stream()
                    .filter(address -> random.nextInt(4) == 0)
                    .mapToLong(Long::longValue)
                    .sorted()
                    .toArray();

            final boolean fits = memory.roomWithout(freed) >= length;

            Arrays.stream(freed).forEach(memory::free);
            assertEquals(memory.allocate(length) != Memory.NONE, fits, "round=" + round);
            fitted += fits ? 1 : 0;
        }
        assertTrue(fitted > rounds / 4 && fitted < 3 * rounds / 4, "fitted=" + fitted);
    }

    @Test
    void shouldNotCountTheTemporaryBlockOfARefusedAttemptAsRoom() {
        final Memory memory = new Memory(300_000, true);
        final long held = memory.allocate(70_000);
        final long temporary = memory.allocate(150_000);
        assertEquals(Memory.NONE, memory.allocate(200_000));
        memory.free(temporary);

        assertTrue(memory.roomWithout(new long[] {held}) < 200_000);
    }

    @Test
    void shouldCountAFreedSegmentWhenTheTemporaryBlockLayInASharedOne() {
        final Memory memory = new Memory(500_000, true);
        memory.free(memory.allocate(40_000));
        final long held = memory.allocate(200_000);
        final long temporary = memory.allocate(200_000);
        assertEquals(Memory.NONE, memory.allocate(200_000));
        memory.free(temporary);

        assertTrue(memory.roomWithout(new long[] {held}) >= 200_000);
    }

    @Test
    void shouldBeScarceBeforeTheLimitIsReached() {
        final Memory memory = new Memory(300_000, true);
        memory.allocate(190_000);
        assertFalse(memory.isScarce());
        memory.allocate(20_000);
        assertTrue(memory.isScarce());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldNeverGiveOutTheSameByteTwiceWhenBlocksComeAndGoAtRandom(final long seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        final Memory memory = new Memory(PLENTY, true);
        final List<Block> blocks = new ArrayList<>();
        for (int step = 0; step < 20_000; step++) {
            if (blocks.isEmpty() || random.nextInt(100) < (step / 2_000 % 2 == 0 ? 60 : 40)) {
                final int length = random.nextInt(20) == 0 ? random.nextInt(100_000) : random.nextInt(600);
                final Block block = new Block(memory.allocate(length), length, (byte) random.nextInt());
                assertNotEquals(Memory.NONE, block.address(), "seed=" + seed);
                assertEquals(0, memory.segment(block.address()).offset(block.address()) % Long.BYTES);
                block.fill(memory);
                blocks.add(block);
            } else {
                final Block block = blocks.remove(random.nextInt(blocks.size()));
                assertTrue(block.isIntact(memory), "seed=" + seed + " step=" + step);
                memory.free(block.address());
            }
        }
        blocks.forEach(block -> assertTrue(block.isIntact(memory), "seed=" + seed));
        blocks.forEach(block -> memory.free(block.address()));
        assertEquals(0, memory.used());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void shouldGiveOutAllButTheBlocksThatAreKept(final long seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        final Memory memory = new Memory(1 << 20, true);
        final List<Block> blocks = new ArrayList<>();
        fill(memory, blocks, random);
        final long all = memory.used();
        final Block one = blocks.remove(random.nextInt(blocks.size()));
        final Block other = blocks.remove(random.nextInt(blocks.size()));
        blocks.subList(0, blocks.size() / 2).forEach(block -> memory.free(block.address()));

        memory.keepOnly(one.address(), seed == 1 ? Memory.NONE : other.address());

        assertTrue(memory.used() < 2 * 3_100, () -> "used=" + memory.used());
        blocks.clear();
        blocks.add(one);
        if (seed > 1) {
            blocks.add(other);
        }
        fill(memory, blocks, random);
        assertTrue(memory.used() > all - all / 20, () -> "used=" + memory.used() + " all=" + all);
        blocks.forEach(block -> assertTrue(block.isIntact(memory), "seed=" + seed));
        blocks.forEach(block -> memory.free(block.address()));
        assertEquals(0, memory.used());
    }

    private static void fill(final Memory memory, final List<Block> blocks, final SplittableRandom random) {
        while (true) {
            final int length = random.nextInt(3_000);
            final long address = memory.allocate(length);
            if (address == Memory.NONE) {
                return;
            }
            final Block block = new Block(address, length, (byte) random.nextInt());
            block.fill(memory);
            blocks.add(block);
        }
    }

    @Test
    void shouldGiveTheBlockFreedLastToTheNextOfItsSize() {
        final Memory memory = new Memory(PLENTY, true);
        final long first = memory.allocate(100);
        memory.allocate(100);
        memory.free(first);
        assertNotEquals(first, memory.allocate(200), "another size");
        assertEquals(first, memory.allocate(100));
        assertNotEquals(first, memory.allocate(100), "in use again");
    }

    @Test
    void shouldUseBlocksFreedLastForOtherSizesBeforeItGrows() {
        final Memory memory = new Memory(PLENTY, true);
        final long[] blocks = {memory.allocate(1_000), memory.allocate(984), memory.allocate(968)};
        while (memory.reserved() - memory.used() >= 600) {
            memory.allocate(500);
        }
        final long reserved = memory.reserved();
        for (final long block : blocks) {
            memory.free(block);
        }
        assertNotEquals(Memory.NONE, memory.allocate(2_500), "neighbours that are kept one by one");
        assertEquals(reserved, memory.reserved());
    }

    @Test
    void shouldServeOneLargeBlockWhenManySmallOnesAreFreeAgain() {
        final Memory memory = new Memory(PLENTY, true);
        final List<Long> small = new ArrayList<>();
        while (memory.reserved() <= 1 << 18) {
            small.add(memory.allocate(100));
        }
        final long reserved = memory.reserved();
        for (int i = 0; i < small.size(); i += 2) {
            memory.free(small.get(i));
        }
        for (int i = 1; i < small.size(); i += 2) {
            memory.free(small.get(i));
        }
        // Most of the last segment, which is a quarter of what was there before it. One that only just does is not
        // looked for.
        assertNotEquals(Memory.NONE, memory.allocate((int) (reserved / 6)));
        assertEquals(reserved, memory.reserved());
    }

    @Test
    void shouldStopGrowingWhenSizesAreRandomButTheirSumIsNot() {
        final SplittableRandom random = new SplittableRandom(7);
        final Memory memory = new Memory(PLENTY, true);
        final long[] blocks = new long[1_000];
        long early = 0;
        for (int step = 0; step < 400_000; step++) {
            final int i = random.nextInt(blocks.length);
            if (blocks[i] != Memory.NONE) {
                memory.free(blocks[i]);
            }
            blocks[i] = memory.allocate(random.nextInt(2_000));
            early = step == 40_000 ? memory.reserved() : early;
        }
        assertEquals(early, memory.reserved());
    }

    @ParameterizedTest
    @ValueSource(ints = {1_000, 1_000_000})
    void shouldNotBlameItsLimitWhenTheJvmRefuses(final int length) {
        final Memory memory = new Memory(PLENTY, true);
        memory.refuseWhile(() -> true);

        assertEquals(Memory.NONE, memory.allocate(length));
        assertFalse(memory.isAtLimit());
        assertEquals(0, memory.reserved());

        memory.refuseWhile(() -> false);
        assertNotEquals(Memory.NONE, memory.allocate(length));
    }

    @Test
    void shouldRefuseAndStayAsItIsWhenTheLimitIsReached() {
        final Memory memory = new Memory(100_000, true);
        long last = Memory.NONE;
        long used = 0;
        for (long next = memory.allocate(1_000); next != Memory.NONE; next = memory.allocate(1_000)) {
            last = next;
            used = memory.used();
        }
        assertEquals(used, memory.used());
        assertTrue(memory.reserved() <= 100_000, () -> "reserved=" + memory.reserved());
        assertTrue(used > 90_000, () -> "used=" + memory.used());
        memory.free(last);
        assertEquals(last, memory.allocate(1_000));
        assertEquals(Memory.NONE, memory.allocate(Memory.MAX_LENGTH));
    }

    @ParameterizedTest
    @ValueSource(ints = {1 << 20, 3 << 20})
    void shouldServeALargeBlockWhenMediumOnesHaveFilledALowLimit(final int limit) {
        final Memory memory = new Memory(limit, true);
        final List<Long> blocks = new ArrayList<>();
        for (long block = memory.allocate(50_000); block != Memory.NONE; block = memory.allocate(50_000)) {
            blocks.add(block);
        }
        blocks.forEach(memory::free);

        assertNotEquals(Memory.NONE, memory.allocate(limit / 2));
    }

    @Test
    void shouldUseTheSegmentOfAMediumBlockAgainForASlightlyLongerOne() {
        final Memory memory = new Memory(1 << 20, true);
        memory.allocate(17_000);
        memory.free(memory.allocate(19_000));

        assertTrue(memory.hasFree(20_000));
    }

    @Test
    void shouldNotGiveTheSegmentOfAMediumBlockToAMuchShorterOne() {
        final Memory memory = new Memory(1 << 20, true);
        memory.allocate(20_000);
        memory.free(memory.allocate(60_000));
        memory.free(memory.allocate(50_000));

        memory.allocate(20_000);
        memory.allocate(20_000);

        assertTrue(memory.used() < 3 * 23_000, "used=" + memory.used());
    }

    @Test
    void shouldBeginSmallAndGrowInFewSteps() {
        final Memory memory = new Memory(PLENTY, true);
        assertEquals(0, memory.reserved());
        memory.allocate(1);
        assertEquals(4 << 10, memory.reserved());
        for (int i = 0; i < 10; i++) {
            memory.allocate(1 << 20);
        }
        assertTrue(memory.reserved() < 20 << 20, () -> "reserved=" + memory.reserved());
    }

    @Test
    void shouldHaveNoBufferForWhatIsNoAddress() {
        final Memory memory = new Memory(PLENTY, true);
        memory.allocate(1);
        for (final long address : new long[] {0, 1, -1, Long.MIN_VALUE, Long.MAX_VALUE, 2L << Integer.SIZE}) {
            assertNull(memory.segment(address), () -> "address=" + address);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {32, 255, 256, 257, 271, 272, 1_000, 4_096, 65_535, 1 << 20, (1 << 30) - 16, 1 << 30})
    void shouldPutLargerSizesIntoLaterBins(final int size) {
        final int aligned = size + 15 & -16;
        assertTrue(FreeBlocks.bin(aligned - 16) <= FreeBlocks.bin(aligned));
        assertTrue(FreeBlocks.bin(aligned) < FreeBlocks.bin(aligned + aligned / 8 + 16), () -> "size=" + size);
    }

    /** A publish needs the next block before the one before is free; segments never join. */
    @ParameterizedTest
    @CsvSource({"1, 16384, 1048576", "1, 65536, 25165824", "20, 4096, 1048576", "100, 16384, 1048576"})
    @Tag("long")
    void shouldTakeAFewTimesWhatGrowingBlocksNeed(final int owners, final int step, final int end) {
        final Memory memory = new Memory(1L << 30, true);
        final long[] blocks = new long[owners];
        for (int length = step; length <= end; length += step) {
            for (int i = 0; i < owners; i++) {
                final long next = memory.allocate(length);
                assertNotEquals(Memory.NONE, next, "length=" + length + " reserved=" + memory.reserved());
                if (length > step) {
                    memory.free(blocks[i]);
                }
                blocks[i] = next;
            }
        }
        final long needed = (owners + 1L) * end;
        assertTrue(memory.reserved() <= 6 * needed, "reserved=" + memory.reserved() + " needed=" + needed);
    }
}
