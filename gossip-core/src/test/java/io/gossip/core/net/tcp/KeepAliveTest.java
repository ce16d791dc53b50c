package io.gossip.core.net.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.Test;

class KeepAliveTest {
    /** AWS forgets them after 350 s, Azure after 240. */
    @Test
    void shouldSaySomethingOnIdleConnectionsBeforeFirewallsForgetThem() throws IOException {
        try (SocketChannel channel = SocketChannel.open()) {
            KeepAlive.begin(channel);
            assertTrue(channel.getOption(StandardSocketOptions.SO_KEEPALIVE));
            if (channel.supportedOptions().contains(ExtendedSocketOptions.TCP_KEEPIDLE)) {
                assertEquals(60, channel.getOption(ExtendedSocketOptions.TCP_KEEPIDLE));
            }
        }
    }
}
