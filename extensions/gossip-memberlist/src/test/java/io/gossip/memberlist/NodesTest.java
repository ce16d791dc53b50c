package io.gossip.memberlist;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.GossipIntervals;
import io.gossip.InvalidValueException;
import io.gossip.LifecycleException;
import io.gossip.LimitExceededException;
import io.gossip.NodeAddress;
import io.gossip.spi.TransportException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Members with sockets, on the loopback interface. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class NodesTest {
    private static final byte[] KEY = new byte[32];
    private static final byte[] NEXT_KEY = bytes("0123456789abcdef");

    /** Writes down what it hears, in words. */
    private static final class RecentMessages implements SerfListener, MessageListener {
        private final BlockingQueue<String> words = new LinkedBlockingQueue<>();

        /** Waits for these words, and drops what came before them. */
        private void await(final String expected) throws InterruptedException {
            String word;
            do {
                word = words.poll(60, TimeUnit.SECONDS);
                assertNotNull(word, expected);
            } while (!word.equals(expected));
        }

        @Override
        public void onJoin(final ClusterMember member) {
            words.add("join " + member.name());
        }

        @Override
        public void onUpdate(final ClusterMember member) {
            words.add("update " + member.name() + " " + member.tags());
        }

        @Override
        public void onLeave(final ClusterMember member) {
            words.add(member.status() + " " + member.name());
        }

        @Override
        public void onMessage(final byte[] message) {
            words.add("message of " + message.length);
        }

        @Override
        public void onEvent(final String name, final byte[] payload) {
            words.add(name + " " + new String(payload, StandardCharsets.UTF_8));
        }

        @Override
        public Optional<byte[]> onQuery(final String name, final byte[] payload) {
            return Optional.of(payload);
        }
    }

    private static byte[] bytes(final String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static MemberlistConfig.Builder named(final String name) {
        return MemberlistConfig.builder().name(name).bind("127.0.0.1:0");
    }

    @Test
    void shouldTellAndAskEachOtherInAClusterOfSerf() throws Exception {
        final RecentMessages heard = new RecentMessages();
        try (SerfNode a = SerfNode.start(named("a").build(), Map.of("role", "x"), heard);
                SerfNode b = SerfNode.start(named("b").build(), Map.of(), new RecentMessages())) {
            assertEquals(1, b.join(List.of(a.address())));
            heard.await("join b");
            b.sendEvent("deploy", bytes("1"), false);
            heard.await("deploy 1");
            b.setTags(Map.of("role", "y"));
            heard.await("update b {role=y}");
            Map<String, byte[]> answers = Map.of();
            // On a busy machine one may be late.
            for (long ms = 600; answers.size() < 2; ms *= 2) {
                answers = a.query("who", bytes("me"), Duration.ofMillis(ms)).get();
            }
            assertEquals(List.of("a", "b"), List.copyOf(answers.keySet()));
            assertArrayEquals(bytes("me"), answers.get("b"));
            assertThrows(LimitExceededException.class, () -> a.sendEvent("long", new byte[2_000], false));
            b.leave();
            heard.await("LEFT b");
            assertEquals(ClusterMember.Status.LEFT, a.members().get(1).status());
            assertThrows(LifecycleException.class, () -> b.sendEvent("late", new byte[0], false));
        }
    }

    @Test
    void shouldSendMessagesOfAnyLengthWhileKeysChange() throws Exception {
        final RecentMessages heard = new RecentMessages();
        final MemberlistConfig.Builder settings =
                named("a").label("ring").keys(List.of(KEY)).intervals(GossipIntervals.local());
        try (MemberlistNode a = MemberlistNode.start(settings.build(), bytes("meta"), heard);
                MemberlistNode stranger = MemberlistNode.start(named("c").build(), new byte[0], new RecentMessages())) {
            assertEquals(0, stranger.join(List.of(a.address())));
            assertTrue(a.dropped().get("another label") > 0);
            try (MemberlistNode b =
                    MemberlistNode.start(settings.name("b").build(), new byte[0], new RecentMessages())) {
                assertEquals(1, b.join(List.of(a.address())));
                heard.await("join b");
                b.send("a", new byte[10]);
                heard.await("message of 10");
                a.useKeys(List.of(KEY, NEXT_KEY));
                b.useKeys(List.of(NEXT_KEY, KEY));
                b.send("a", new byte[100_000]);
                heard.await("message of 100000");
                a.useKeys(List.of(NEXT_KEY));
                b.broadcast(new byte[20]);
                heard.await("message of 20");
                assertThrows(InvalidValueException.class, () -> b.send("nobody", new byte[0]));
                assertArrayEquals(bytes("meta"), b.members().get(1).meta());
            }
            heard.await("FAILED b");
        }
    }

    @Test
    void shouldMeetOverIpv6() throws Exception {
        assumeTrue(
                NetworkInterface.getByInetAddress(InetAddress.getAllByName("::1")[0]) != null,
                "no IPv6 on this machine");
        final MemberlistConfig.Builder settings = named("a").bind("[::1]:0");
        try (MemberlistNode a = MemberlistNode.start(settings.build(), new byte[0], new RecentMessages());
                MemberlistNode b =
                        MemberlistNode.start(settings.name("b").build(), new byte[0], new RecentMessages())) {
            assertEquals(1, b.join(List.of(a.address())));
            assertEquals(a.address(), b.members().get(1).address());
        }
    }

    /** Of somebody who takes the connection and says nothing. */
    @Test
    void shouldLetNobodyWaitWhenItIsClosed() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            final NodeAddress seed = new NodeAddress("127.0.0.1", silent.getLocalPort());
            final SerfNode node = SerfNode.start(named("a").build(), Map.of(), new RecentMessages());
            final CompletableFuture<Map<String, byte[]>> answers = node.query("q", bytes("x"), Duration.ofHours(1));
            final CompletableFuture<Integer> joined = CompletableFuture.supplyAsync(() -> node.join(List.of(seed)));
            silent.accept().getInputStream().read();
            node.close();
            assertEquals(0, joined.get(60, TimeUnit.SECONDS));
            assertEquals(Set.of("a"), answers.get(60, TimeUnit.SECONDS).keySet());
        }
    }

    @Test
    void shouldSayWhatIsWrongAtTheStart() {
        final RecentMessages heard = new RecentMessages();
        assertThrows(
                InvalidValueException.class,
                () -> MemberlistConfig.builder().name("a").build());
        assertThrows(InvalidValueException.class, () -> named("a").keys(List.of(new byte[5])));
        final MemberlistConfig everywhere = named("a").bind("0.0.0.0:0").build();
        assertThrows(InvalidValueException.class, () -> SerfNode.start(everywhere, Map.of(), heard));
        final Map<String, String> tags = Map.of("a", "x".repeat(600));
        assertThrows(
                LimitExceededException.class, () -> SerfNode.start(named("a").build(), tags, heard));
        try (SerfNode first = SerfNode.start(named("a").build(), Map.of(), heard)) {
            final MemberlistConfig same = named("b").bind(first.address()).build();
            assertThrows(TransportException.class, () -> SerfNode.start(same, Map.of(), heard));
            final SerfNode gone = SerfNode.start(named("c").build(), Map.of(), heard);
            gone.close();
            assertEquals(0, first.join(List.of(gone.address())));
        }
    }
}
