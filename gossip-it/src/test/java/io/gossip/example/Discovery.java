package io.gossip.example;

import com.sun.net.httpserver.HttpServer;
import io.gossip.Gossiper;
import io.gossip.services.Instance;
import io.gossip.services.OpenRequest;
import io.gossip.services.Services;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;

public final class Discovery {
    public static void main(final String[] args) throws Exception {
        final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/invoices", exchange -> {
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();

        try (Gossiper billing = Gossiper.node("billing-1").bind("127.0.0.1:0").build();
                Gossiper orders = Gossiper.node("orders-1").bind("127.0.0.1:0").build()) {
            billing.start();
            orders.start(billing.address());

            // The server offers its service once it accepts requests.
            final Services offered = Services.of(billing);
            offered.offer("billing", server.getAddress().getPort());

            // The client chooses an instance for each request.
            final Services services = Services.of(orders);
            orders.await(store -> !services.instances("billing").isEmpty(), Duration.ofSeconds(10));
            final Instance instance = services.choose("billing").orElseThrow();
            try (OpenRequest request = instance.begin()) {
                final HttpRequest get = HttpRequest.newBuilder(request.uri().resolve("/invoices"))
                        .build();
                final int status = HttpClient.newHttpClient()
                        .send(get, BodyHandlers.discarding())
                        .statusCode();
                System.out.println(instance.node() + " answered " + status);
            }

            // The server drains before it stops, so that no request is lost.
            offered.drain("billing").join();
        } finally {
            server.stop(1);
        }
    }
}
