package io.gossip.gossiper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.JoinResult;
import io.gossip.NodeAddress;
import io.gossip.NodeStatus;
import io.gossip.SeedSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that are told by their builders alone where to look for others, over real sockets. */
@Timeout(120)
@ExtendWith(UdpByDefault.class)
class SeedsTest {
    private static final Duration LONG = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    private final List<Gossiper> opened = new ArrayList<>();

    @AfterEach
    void closeAll() {
        opened.forEach(Gossiper::close);
    }

    private Gossiper open(final GossiperBuilder builder) {
        final Gossiper gossiper = builder.clusterId("test").build();
        opened.add(gossiper);
        return gossiper;
    }

    private static GossiperBuilder node(final String id) {
        return Gossiper.builder().nodeId(id).bind("127.0.0.1:0").members("a", "b");
    }

    private static void assertBothUp(final Gossiper node) {
        assertTrue(
                node.await(seen -> seen.view().quorum().up() == 2, LONG),
                () -> "view " + node.view() + " health " + node.health());
    }

    @Test
    void shouldMeetWhenBoundByNetworkAndSeededByARange() {
        final Gossiper a = open(node("a").bind("127.0.0.1/32:0").advertise("[127.0.0.1]"));
        a.start();
        final int port = a.address().port();
        assertEquals(new NodeAddress("127.0.0.1", port), a.address());
        final Gossiper b = open(node("b").seeds("127.0.0.[1-1]:" + port + ", [127.0.0.1]:" + port));
        b.start();
        assertBothUp(a);
        assertBothUp(b);
    }

    @Test
    void shouldStartWithoutArgumentsAndMeetWhomTheSeedsName() throws IOException {
        final Gossiper a = open(node("a"));
        assertEquals(List.of(), a.start().asked(), "nobody to wait for");
        assertEquals(NodeStatus.NOT_IN_QUORUM, a.selfStatus(), "one of two");
        final Path file = Files.writeString(directory.resolve("seeds"), "# where a is\r\n" + a.address() + " \r\n");
        final Gossiper b = open(node("b").joinTime(Duration.ofSeconds(60)).seeds("file:" + file));
        final JoinResult result = b.start();
        assertEquals(Set.of(a.address()), result.contacted());
        assertBothUp(a);
        assertBothUp(b);
    }

    /** Each is up, alone, before its seeds say where the other is. */
    @Test
    @Tag("long")
    void shouldMeetLaterWhomASourceDidNotKnowAtTheStart() {
        final Set<NodeAddress> known = ConcurrentHashMap.newKeySet();
        final Gossiper a = open(node("a").seeds(() -> known));
        final Gossiper b = open(node("b").seeds(() -> known));
        a.start();
        b.start();
        known.add(a.address());
        known.add(b.address());
        assertBothUp(a);
        assertBothUp(b);
    }

    /** What its sources said in the run before is as good as new. */
    @Test
    void shouldFollowItsSeedsAgainAfterAStop() {
        final Gossiper a = open(node("a"));
        a.start();
        final AtomicBoolean isSilent = new AtomicBoolean();
        final Gossiper b = open(node("b").seeds(() -> {
            if (isSilent.get()) {
                throw new IOException("made up");
            }
            return Set.of(a.address());
        }));
        b.start();
        assertBothUp(b);
        b.stop(Duration.ofSeconds(10));
        isSilent.set(true);
        assertEquals(Set.of(a.address()), b.start().contacted());
        assertBothUp(a);
    }

    @Test
    void shouldNotSufferFromSourcesThatThrowBlockOrSayNothing() throws InterruptedException {
        final Gossiper a = open(node("a"));
        a.start();
        final CountDownLatch end = new CountDownLatch(1);
        final SeedSource blocked = () -> {
            try {
                end.await();
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return Set.of();
        };
        final Gossiper b = open(node("b")
                .joinTime(Duration.ofMillis(100))
                .seeds(blocked)
                .seeds(() -> null)
                .seeds(() -> {
                    throw new StackOverflowError();
                })
                .seeds(() -> Set.of(a.address())));
        b.start();
        assertBothUp(b);
        end.countDown();
    }
}
