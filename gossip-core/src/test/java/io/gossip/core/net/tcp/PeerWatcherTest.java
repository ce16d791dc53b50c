package io.gossip.core.net.tcp;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gossip.NodeAddress;
import io.gossip.core.net.address.AddressResolver;
import io.gossip.core.net.address.AddressResolver.Family;
import io.gossip.core.net.address.AddressResolver.ResolverTimes;
import io.gossip.core.net.address.LinkLocalZones;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.SelectionKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class PeerWatcherTest {
    private static final String HOST = "127.0.0.1";

    /** A transport takes this exception for a close on another thread, and passes any other to the caller of its poll. */
    @Test
    void shouldFindItsKeyCancelledWhenTheSelectorClosesWhileAWatchOpens() throws IOException {
        final InetAddress host = InetAddress.getAllByName(HOST)[0];
        final AddressResolver resolver = new AddressResolver(
                InetAddress::getAllByName,
                Family.IPV4,
                new LinkLocalZones(host),
                new ResolverTimes(() -> 0, 1, 1, 1),
                () -> {});
        final OpenSockets sockets = OpenSockets.create(event -> {});
        try (ServerSocket peer = new ServerSocket(0, 1, host)) {
            final PeerWatcher watcher = new PeerWatcher(sockets, resolver, host, ByteBuffer.allocate(1));
            watcher.watch(Set.of(new NodeAddress(HOST, peer.getLocalPort())), 0);
            watcher.runTimers(0);
            final List<SelectionKey> ready = new ArrayList<>();
            while (ready.isEmpty()) {
                sockets.select(ready, 1_000);
            }
            final ReadyListener connection = (ReadyListener) ready.get(0).attachment();

            // The channel stays open, as if the close came just after the greeting was written.
            sockets.selector().close();

            assertThrows(CancelledKeyException.class, () -> connection.onReady(SelectionKey.OP_CONNECT, 0));
        } finally {
            sockets.close();
            resolver.close();
        }
    }
}
