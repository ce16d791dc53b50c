package io.gossip.transport.aeron.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OvertakenFramesTest {
    private static final int STREAM = 7;

    private final OvertakenFrames frames = new OvertakenFrames(STREAM, 1_000);
    private final DataHeaderFlyweight datagram =
            new DataHeaderFlyweight(ByteBuffer.allocate(2_048)).streamId(STREAM).sessionId(1);

    private boolean divert(final int termId, final int termOffset, final int frameLength) {
        datagram.termId(termId)
                .termOffset(termOffset)
                .headerType(HeaderFlyweight.HDR_TYPE_DATA)
                .frameLength(frameLength);
        return frames.tryDivert(datagram, datagram, datagram.capacity());
    }

    @Test
    void shouldDivertAFrameOfThePreviousTermWhenTheTermIdWraps() {
        assertFalse(divert(Integer.MIN_VALUE, 0, 64));

        assertTrue(divert(Integer.MAX_VALUE, 65_472, 64));

        assertEquals(65_472, frames.remove().termOffset());
        assertTrue(frames.isEmpty());
    }

    @Test
    void shouldLeaveOtherStreamsAndSessionsAndImplausiblePositionsToAeron() {
        divert(100, 0, 64);
        assertFalse(divert(1, 640, 64));
        datagram.sessionId(1 + (1 << 20));
        assertFalse(divert(1, 320, 64));
        datagram.streamId(STREAM + 1);
        assertFalse(divert(1, 0, 64));
    }

    @ParameterizedTest
    @ValueSource(ints = {Integer.MIN_VALUE, -1, 0, 31, 1_033, 2_049, Integer.MAX_VALUE})
    void shouldDropAFrameOfInvalidLength(final int frameLength) {
        divert(1, 4_096, 64);

        divert(1, 0, frameLength);

        assertTrue(frames.isEmpty());
    }

    @Test
    void shouldBoundItsMemoryWhenTheNodeDoesNotPoll() {
        divert(1, 4_096, 64);
        for (int round = 0; round < 3; round++) {
            for (int i = 0; i < 1_000; i++) {
                divert(1, 0, 1_000 + round);
            }
            int length = 0;
            while (!frames.isEmpty()) {
                assertEquals(1_000 + round, frames.remove().frameLength());
                length += 1_000;
            }
            assertTrue(
                    length > OvertakenFrames.MAX_LENGTH / 2 && length <= OvertakenFrames.MAX_LENGTH,
                    "length=" + length);
        }
    }
}
