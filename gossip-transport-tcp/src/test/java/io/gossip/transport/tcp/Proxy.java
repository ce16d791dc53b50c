package io.gossip.transport.tcp;

import io.gossip.NodeAddress;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Stands in front of one node. It accepts at once and reaches the node a round trip later, as a proxy beside the client would. Its delays
 * and timeouts follow the test's clock.
 */
final class Proxy {
    private final Loopback loopback;
    private final RawServer server;
    private final long delayNs;
    private final List<Link> links = new ArrayList<>();
    private NodeAddress backend;
    private long idleTimeoutNs = Long.MAX_VALUE;
    private long setupNs;
    private boolean isPartitioned;
    private int idleCloses;

    private record Segment(long dueNs, ByteBuffer bytes) {}

    private final class Link {
        final RawSocket client;
        final long connectNs = loopback.nowNs() + 2 * delayNs + setupNs;
        final ArrayDeque<Segment> forward = new ArrayDeque<>();
        final ArrayDeque<Segment> back = new ArrayDeque<>();
        RawSocket node;
        long activeNs = loopback.nowNs();
        boolean isDead = isPartitioned;

        Link(final RawSocket client) {
            this.client = client;
        }

        /** Returns whether the link is still open. */
        boolean run(final long nowNs) {
            if (isDead) {
                return !client.isEnded();
            }
            if (nowNs < connectNs) {
                return true;
            }
            try {
                node = node == null ? RawSocket.connect(loopback, backend) : node;
            } catch (final UncheckedIOException e) {
                return false;
            }
            final boolean isIdle = nowNs - activeNs >= idleTimeoutNs;
            idleCloses += isIdle ? 1 : 0;
            return !isIdle && copy(client, forward, node, nowNs) && copy(node, back, client, nowNs);
        }

        private boolean copy(
                final RawSocket from, final ArrayDeque<Segment> queue, final RawSocket to, final long nowNs) {
            final boolean isEnded = from.isEnded();
            final byte[] bytes = from.take();
            if (bytes.length > 0) {
                activeNs = nowNs;
                queue.add(new Segment(nowNs + delayNs, ByteBuffer.wrap(bytes)));
            }
            while (!queue.isEmpty()
                    && queue.peek().dueNs() <= nowNs
                    && to.tryWrite(queue.peek().bytes())) {
                queue.remove();
            }
            return !isEnded || !queue.isEmpty();
        }

        void close() {
            client.close();
            if (node != null) {
                node.close();
            }
        }
    }

    Proxy(final Loopback loopback, final Duration roundTrip) {
        this.loopback = loopback;
        this.server = new RawServer(loopback);
        this.delayNs = roundTrip.toNanos() / 2;
    }

    NodeAddress address() {
        return server.address();
    }

    void forwardTo(final NodeAddress node) {
        backend = node;
        loopback.addDriver(this::run);
    }

    private void run() {
        for (RawSocket client = server.acceptOrNull(); client != null; client = server.acceptOrNull()) {
            links.add(new Link(client));
        }
        for (final Link link : List.copyOf(links)) {
            if (!link.run(loopback.nowNs())) {
                links.remove(link);
                if (link.isDead) {
                    // The node does not learn of the client's close.
                    link.client.close();
                } else {
                    link.close();
                }
            }
        }
    }

    /** Closes all connections, and keeps listening. */
    void reload() {
        links.forEach(Link::close);
        links.clear();
    }

    /** Makes each new connection take that much longer to reach the node, as a TLS handshake on a busy machine does. */
    void delayNewConnections(final Duration delay) {
        setupNs = delay.toNanos();
    }

    void closeIdleAfter(final Duration timeout) {
        idleTimeoutNs = timeout.toNanos();
    }

    int idleCloses() {
        return idleCloses;
    }

    /** Silently drops all further bytes of the present connections. */
    void loseState() {
        links.forEach(link -> link.isDead = true);
    }

    /** No connection that has existed during a partition ever carries bytes again, as if TCP backed off without end. */
    void setPartitioned(final boolean value) {
        isPartitioned = value;
        loseState();
    }
}
