package io.gossip.http;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipException;
import io.gossip.Gossiper;
import io.gossip.MembershipMode;
import io.gossip.NodeAddress;
import io.gossip.NodeStatus;
import io.gossip.spi.HttpProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** As a user has it: switched on at the builder of a node, and asked over a socket. */
@Timeout(60)
class NodeServerTest {
    private static Gossiper node() {
        return Gossiper.builder()
                .nodeId("a")
                .membershipMode(MembershipMode.OPEN)
                .http("0")
                .build();
    }

    private static NodeAddress address(final Gossiper node) {
        return node.httpAddress().orElseThrow();
    }

    private static void assertStatus(final int status, final String answer) {
        assertTrue(answer.startsWith("HTTP/1.1 " + status + " "), answer);
    }

    @Test
    void shouldAnswerProbesFromTheMakingOfANodeToItsEnd() {
        final Gossiper node = node();
        final NodeAddress address = address(node);
        assertEquals("127.0.0.1", address.host());
        assertStatus(200, WebClient.get(address, "/live"));
        final String before = WebClient.get(address, "/ready");
        assertStatus(503, before);
        assertEquals(node.health().summary() + "\n", WebClient.body(before));
        node.start();
        assertTrue(node.awaitStatus(NodeStatus.UP, Duration.ofSeconds(30)));
        assertStatus(200, WebClient.get(address, "/ready"));
        node.stop(Duration.ZERO);
        assertStatus(503, WebClient.get(address, "/ready"));
        assertStatus(200, WebClient.get(address, "/live"));
        node.close();
        assertThrows(Exception.class, () -> WebClient.get(address, "/live"));
    }

    @Test
    void shouldAnswerNothingWhereNobodyToldIt() {
        try (Gossiper node = Gossiper.builder().nodeId("a").build()) {
            assertEquals(Optional.empty(), node.httpAddress());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"POST", "PUT", "DELETE", "OPTIONS", "PATCH", "TRACE", "BREW"})
    void shouldRefuseWhateverMightChangeSomething(final String method) {
        try (Gossiper node = node()) {
            final String answer = WebClient.say(
                    address(node),
                    method + " / HTTP/1.1\r\nHost: localhost\r\nContent-Length: 4\r\nConnection: close\r\n\r\nbody");
            assertStatus(405, answer);
            assertTrue(answer.toLowerCase(Locale.ROOT).contains("\r\nallow: get, head\r\n"), answer);
        }
    }

    @Test
    void shouldTellTheLengthOnlyWhenAskedForTheHead() {
        try (Gossiper node = node()) {
            final String whole = WebClient.get(address(node), "/live");
            final String head =
                    WebClient.say(address(node), "HEAD /live HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n");
            assertStatus(200, head);
            final String length = "\r\ncontent-length: " + WebClient.body(whole).length() + "\r\n";
            assertTrue(head.toLowerCase(Locale.ROOT).contains(length), head);
            assertEquals("", WebClient.body(head));
        }
    }

    @Test
    void shouldNameThePathsWhereThereIsNone() {
        try (Gossiper node = node()) {
            final String answer = WebClient.get(address(node), "/metric");
            assertStatus(404, answer);
            assertTrue(WebClient.body(answer).contains("/metrics"), answer);
        }
    }

    /** A page from elsewhere can lead its own name to 127.0.0.1; what it cannot do is to send another name than that. */
    @ParameterizedTest
    @ValueSource(strings = {"/", "/cluster.json", "/metrics", "/live", "/ready"})
    void shouldTellNothingToAPageThatLeadsItsOwnNameHere(final String path) {
        try (Gossiper node = node()) {
            final String request = "GET " + path + " HTTP/1.1\r\nHost: %s:%d\r\nConnection: close\r\n\r\n";
            final int port = address(node).port();
            assertStatus(403, WebClient.say(address(node), String.format(request, "rebound.example", port)));
            assertFalse(WebClient.say(address(node), String.format(request, "localhost", port))
                    .startsWith("HTTP/1.1 403"));
        }
    }

    @Test
    void shouldHangUpOnWhomItWaitsForTooLong() {
        try (Gossiper node = Gossiper.builder().nodeId("a").build();
                HttpProvider.Server server =
                        new NodeServer(node, NodeAddress.parse("127.0.0.1:0"), Duration.ofMillis(50))) {
            assertEquals("", WebClient.say(server.address(), "GET /live HTTP/1.1\r\nHost: loc"));
        }
    }

    /** Whom a probe keeps waiting for a second is restarted by Kubernetes. The slow ones are more than there are threads. */
    @Test
    void shouldAnswerProbesAtOnceWhileManySlowClientsAreThere() throws IOException {
        final List<Socket> slow = new ArrayList<>();
        try (Gossiper node = Gossiper.builder().nodeId("a").build();
                HttpProvider.Server server =
                        new NodeServer(node, NodeAddress.parse("127.0.0.1:0"), Duration.ofSeconds(20))) {
            for (int i = 0; i < 100; i++) {
                final Socket socket =
                        new Socket(server.address().host(), server.address().port());
                slow.add(socket);
                socket.getOutputStream().write("GET /live HTTP/1.1\r\nHost: loc".getBytes(StandardCharsets.US_ASCII));
            }
            assertStatus(200, WebClient.get(server.address(), "/live"));
            final Socket last = slow.get(slow.size() - 1);
            last.setSoTimeout(1);
            assertThrows(
                    SocketTimeoutException.class, () -> last.getInputStream().read(), "it is still waited for");
        } finally {
            for (final Socket socket : slow) {
                socket.close();
            }
        }
    }

    /** The JDK counts headers, and the later ones of 17 their length, too; else the time ends it. */
    @ParameterizedTest
    @ValueSource(strings = {"a: b\r\n", "aaaaaaaaaaaaaaaa"})
    void shouldHangUpOnHeadersWithoutEnd(final String part) {
        try (Gossiper node = node()) {
            assertTrue(WebClient.pour(address(node), "GET / HTTP/1.1\r\n", part) > 0);
            assertStatus(200, WebClient.get(address(node), "/live"));
        }
    }

    @Test
    void shouldSurviveWhatIsNoRequest() {
        try (Gossiper node = node()) {
            for (final String nonsense : new String[] {
                "\r\n\r\n",
                "GET\r\n\r\n",
                "GET / HTTP/1.1\r\n: \r\n\r\n",
                "GET http:: HTTP/1.1\r\n\r\n",
                "\u0000\u0001 \u0002 \u0003\r\n\r\n"
            }) {
                final NodeAddress address = address(node);
                // It hangs up, with an answer or without.
                assertDoesNotThrow(() -> WebClient.say(address, nonsense + "GET /none HTTP/1.0\r\n\r\n"));
            }
            assertStatus(200, WebClient.get(address(node), "/live"));
        }
    }

    /** Such a thread would keep a process alive whose own threads have ended. */
    @Test
    void shouldRunOnDaemonThreadsOnly() {
        try (Gossiper node = node()) {
            assertStatus(200, WebClient.get(address(node), "/live"));
            assertTrue(Thread.getAllStackTraces().keySet().stream()
                    .filter(thread -> thread.getName().startsWith("HTTP-Dispatcher")
                            || thread.getName().startsWith("gossip-"))
                    .allMatch(Thread::isDaemon));
        }
    }

    @Test
    void shouldLeaveNothingBehindWhereThePortIsTaken(@TempDir final Path directory) throws IOException {
        final Path counters = directory.resolve("counters");
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            final String address = "127.0.0.1:" + taken.getLocalPort();
            final GossipException error = assertThrows(
                    GossipException.class,
                    () -> Gossiper.builder()
                            .nodeId("a")
                            .countersFile(counters)
                            .http(address)
                            .build());
            assertTrue(error.getMessage().contains("http=" + address), error.getMessage());
        }
        assertDoesNotThrow(() -> Gossiper.builder()
                .nodeId("a")
                .countersFile(counters)
                .http("0")
                .build()
                .close());
    }
}
