package io.gossip.gossiper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipStartConfiguration;
import io.gossip.Gossiper;
import io.gossip.JoinResult;
import io.gossip.NodeAddress;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** What becomes of addresses whose join somebody has thought better of. */
@Timeout(60)
@ExtendWith(UdpByDefault.class)
class CancelledJoinTest {
    /** Longer than the pause between two joins of a node that knows nobody. */
    private static final int SILENCE_MS = 3_000;

    private static DatagramSocket socket() throws IOException {
        return new DatagramSocket(new InetSocketAddress("127.0.0.1", 0));
    }

    private static NodeAddress addressOf(final DatagramSocket socket) {
        return NodeAddress.parse("127.0.0.1:" + socket.getLocalPort());
    }

    private static boolean hears(final DatagramSocket socket, final int limitMs) throws IOException {
        socket.setSoTimeout(limitMs);
        try {
            socket.receive(new DatagramPacket(new byte[2_000], 2_000));
            return true;
        } catch (final SocketTimeoutException e) {
            return false;
        }
    }

    @Test
    @Tag("long")
    void shouldContactOnlyWhomAnotherCallAskedFor() throws IOException {
        try (DatagramSocket one = socket();
                DatagramSocket two = socket();
                Gossiper a = Gossiper.builder()
                        .nodeId("a")
                        .clusterId("test")
                        .bind("127.0.0.1:0")
                        .build()) {
            a.start(GossipStartConfiguration.alone());
            final CompletableFuture<JoinResult> kept = a.joinAsync(List.of(addressOf(two)));
            final CompletableFuture<JoinResult> cancelled = a.joinAsync(List.of(addressOf(one), addressOf(two)));
            assertTrue(hears(one, SILENCE_MS) && hears(two, SILENCE_MS));

            assertTrue(cancelled.cancel(true));
            assertEquals(Set.of(addressOf(two)), kept.join().retrying());
            int sentBefore = 0;
            while (hears(one, 1)) {
                sentBefore++;
            }
            assertTrue(sentBefore < 10, "sentBefore=" + sentBefore);
            assertFalse(hears(one, SILENCE_MS));
            assertTrue(hears(two, SILENCE_MS));
        }
    }

    @Test
    void shouldTakeBackWhatIsCancelledWhenTheNodeHasStopped() {
        final Gossiper a = Gossiper.builder()
                .nodeId("a")
                .clusterId("test")
                .bind("127.0.0.1:0")
                .build();
        a.start(GossipStartConfiguration.alone());
        final CompletableFuture<JoinResult> pending = a.joinAsync(List.of(NodeAddress.parse("127.0.0.1:9")));
        a.close();
        assertTrue(pending.cancel(true) || pending.isCompletedExceptionally());
    }
}
