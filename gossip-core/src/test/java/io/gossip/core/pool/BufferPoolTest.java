package io.gossip.core.pool;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.spi.NioBuffer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class BufferPoolTest {
    private static final long SECOND_NS = 1_000_000_000L;

    private final BufferPool pool = new BufferPool();

    @Test
    void shouldLendAReturnedBufferOnceForASimilarLength() {
        final NioBuffer buffer = pool.take(2_000);
        pool.giveBack(buffer);
        assertNotSame(buffer, pool.take(2_049));
        assertSame(buffer, pool.take(1_600));
        assertNotSame(buffer, pool.take(1_600));
    }

    @Test
    void shouldRoundUpByLessThanHalf() {
        for (int length = 512; length < 10_000_000; length += length / 50) {
            final int capacity = BufferPool.capacityFor(length);
            assertTrue(capacity >= length && capacity < 1.5 * length, "length=" + length);
        }
    }

    @Test
    void shouldStayBoundedAndMakeRoomForANewSize() {
        Stream.generate(() -> pool.take(64 << 10)).limit(100).toList().forEach(pool::giveBack);
        pool.giveBack(pool.take(5 << 20));
        assertEquals(4 << 20, pool.pooledLength());
        final NioBuffer other = pool.take(100_000);
        pool.giveBack(other);
        assertEquals(4 << 20, pool.pooledLength());
        assertSame(other, pool.take(100_000));
    }

    @Test
    void shouldEmptyTenSecondsAfterItsLastUse() {
        for (int second = 0; second <= 20; second += 5) {
            pool.giveBack(pool.take(512));
            pool.clearIfIdle(second * SECOND_NS);
        }
        pool.clearIfIdle(29 * SECOND_NS);
        assertEquals(512, pool.pooledLength());
        pool.clearIfIdle(30 * SECOND_NS);
        assertEquals(0, pool.pooledLength());
    }
}
