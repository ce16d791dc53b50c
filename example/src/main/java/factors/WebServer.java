package factors;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.function.LongFunction;

/** Answers {@code GET /12} with the factors of 12, and any other request with an error message. */
final class WebServer {
    private static final int THREADS = 32;
    private static final int LAST_REQUESTS_SECONDS = 1;
    private static final int OK = 200;
    private static final int BAD_REQUEST = 400;
    private static final int WRONG_METHOD = 405;
    private static final int FAILED = 500;

    private final HttpServer server;
    private final LongFunction<CompletableFuture<String>> answers;

    /** Binds the server to a loopback port, or to any free one if the port is 0. */
    WebServer(final int port, final LongFunction<CompletableFuture<String>> answers) throws IOException {
        this.answers = answers;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.setExecutor(Executors.newFixedThreadPool(THREADS));
        server.createContext("/", this::handle);
    }

    String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    void start() {
        server.start();
    }

    /** Stops accepting requests, and briefly waits for those in progress. */
    void stop() {
        server.stop(LAST_REQUESTS_SECONDS);
    }

    private void handle(final HttpExchange exchange) throws IOException {
        try (exchange) {
            final String path = exchange.getRequestURI().getPath().substring(1);
            if (!"GET".equals(exchange.getRequestMethod())) {
                send(exchange, WRONG_METHOD, "only GET is supported, method=" + exchange.getRequestMethod());
            } else if (!path.matches("[0-9]{1,18}") || Long.parseLong(path) < 2) {
                send(exchange, BAD_REQUEST, "ask for a whole number from 2, of up to 18 digits, path=/" + path);
            } else {
                answer(exchange, Long.parseLong(path));
            }
        }
    }

    private void answer(final HttpExchange exchange, final long number) throws IOException {
        try {
            send(exchange, OK, answers.apply(number).join());
        } catch (final CompletionException e) {
            send(exchange, FAILED, "no answer, cause=" + e.getCause());
        }
    }

    private static void send(final HttpExchange exchange, final int status, final String text) throws IOException {
        final byte[] body = (text + "\n").getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
    }
}
