package io.gossip.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.gossip.GossipException;
import io.gossip.Gossiper;
import io.gossip.NodeAddress;
import io.gossip.Subscription;
import io.gossip.spi.HttpProvider;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.agrona.concurrent.SystemEpochClock;

/** The HTTP server of one node. It passes each request to {@link Router} and sends the response. Thread-safe. */
final class NodeServer implements HttpProvider.Server {
    private static final String ALL_PATHS = "/";
    private static final int REQUESTS = 64;

    private final NodeAddress address;
    private final boolean isLoopback;
    private final Router router;
    private final Subscription subscription;
    private final RequestExecutor threads;
    private final HttpServer server;

    /**
     * @param bind the bind address
     * @param timeout the timeout from the first byte of a request to the last byte of its response
     * @throws GossipException if the address cannot be bound
     */
    NodeServer(final Gossiper node, final NodeAddress bind, final Duration timeout) {
        server = listen(bind);
        address = new NodeAddress(bind.host(), server.getAddress().getPort());
        isLoopback = server.getAddress().getAddress().isLoopbackAddress();
        final RecentEvents events = new RecentEvents(SystemEpochClock.INSTANCE);
        subscription = node.subscribe(events);
        router = new Router(node, events);
        threads = new RequestExecutor(
                node.moduleSupport().daemonThreads("gossip-" + node.nodeId() + "-http"), REQUESTS, timeout);
        server.setExecutor(threads);
        server.createContext(ALL_PATHS, this::handle);
        // The server's thread inherits the daemon flag of the thread that starts it, and must not keep the JVM alive.
        CompletableFuture.runAsync(server::start, threads).join();
    }

    private static HttpServer listen(final NodeAddress bind) {
        try {
            final InetSocketAddress resolved = new InetSocketAddress(bind.host(), bind.port());
            if (resolved.isUnresolved()) {
                throw new GossipException("cannot start the HTTP server, no such host, http=" + bind);
            }
            return HttpServer.create(resolved, 0);
        } catch (final IOException e) {
            throw new GossipException(
                    "cannot start the HTTP server, choose a free port of this machine, http=" + bind + " cause="
                            + e.getMessage(),
                    e);
        }
    }

    private void handle(final HttpExchange exchange) throws IOException {
        try (exchange) {
            send(router.to(Request.of(exchange, address.host(), isLoopback)), exchange);
        }
    }

    private static void send(final Response response, final HttpExchange exchange) throws IOException {
        response.headers().forEach(exchange.getResponseHeaders()::set);
        final byte[] body = response.text().getBytes(StandardCharsets.UTF_8);
        if ("HEAD".equals(exchange.getRequestMethod())) {
            exchange.getResponseHeaders().set("Content-Length", Integer.toString(body.length));
            exchange.sendResponseHeaders(response.status(), -1);
        } else {
            exchange.sendResponseHeaders(response.status(), body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public NodeAddress address() {
        return address;
    }

    @Override
    public void close() {
        subscription.close();
        server.stop(0);
        threads.close();
    }
}
