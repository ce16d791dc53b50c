package io.gossip.bench.ping;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.spi.NioBuffer;
import java.io.IOException;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ChannelEndTest {
    private static final int BURST = 8;
    /** A busy kernel may deliver a burst one packet at a time, but not every burst. */
    private static final int MAX_BURSTS = 1_000;

    private final DirectBuffer packet = NioBuffer.allocateDirect(Packets.LENGTH);
    private ChannelEnd sender;
    private ChannelEnd receiver;

    @BeforeEach
    void open() throws IOException {
        sender = new ChannelEnd(false);
        receiver = new ChannelEnd(false);
        sender.connect(receiver.port());
        receiver.connect(sender.port());
    }

    @AfterEach
    void close() {
        sender.close();
        receiver.close();
    }

    @Test
    void shouldReceiveSeveralPacketsPerPollWhenTheyAreAStream() {
        int largest = 0;
        for (int i = 0; i < MAX_BURSTS && largest < BURST; i++) {
            largest = largestPollOfBurst((buffer, offset, length) -> {});
        }
        assertEquals(BURST, largest);
    }

    @Test
    void shouldReceiveOnePacketPerPollWhenItReplies() {
        assertEquals(1, largestPollOfBurst(receiver::trySend));
    }

    private int largestPollOfBurst(final PingEnd.Handler handler) {
        for (int i = 0; i < BURST; i++) {
            assertTrue(sender.trySend(packet, 0, Packets.LENGTH));
        }
        int largest = 0;
        int received = 0;
        while (received < BURST) {
            receiver.idle(false);
            final int count = receiver.poll(handler);
            largest = Math.max(largest, count);
            received += count;
        }
        return largest;
    }
}
