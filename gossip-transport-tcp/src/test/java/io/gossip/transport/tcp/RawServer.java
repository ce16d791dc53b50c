package io.gossip.transport.tcp;

import io.gossip.NodeAddress;
import io.gossip.transport.tcp.Greeting.Kind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;

/** A port that accepts connections and sends nothing unless the test does, like a proxy that has not reached its node. */
final class RawServer {
    private final Loopback loopback;
    private final ServerSocketChannel channel;
    private final NodeAddress address;

    RawServer(final Loopback loopback) {
        this.loopback = loopback;
        try {
            channel = loopback.own(ServerSocketChannel.open());
            channel.setOption(StandardSocketOptions.SO_RCVBUF, 8 * 1024);
            channel.bind(Loopback.socketAddress(Loopback.ANY)).configureBlocking(false);
            address = new NodeAddress(Loopback.ANY.host(), channel.socket().getLocalPort());
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    NodeAddress address() {
        return address;
    }

    RawSocket acceptOrNull() {
        try {
            final SocketChannel accepted = channel.accept();
            return accepted == null ? null : new RawSocket(loopback, accepted);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    RawSocket accept() {
        final RawSocket[] accepted = new RawSocket[1];
        loopback.until(() -> (accepted[0] = acceptOrNull()) != null);
        return accepted[0];
    }

    /** Accepts a connection and takes its greeting, without answering. */
    RawSocket acceptGreeting() {
        final RawSocket socket = accept();
        socket.take(new Greeting(Kind.WATCH, address).encode().length);
        return socket;
    }
}
