package io.gossip.gossiper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.Question;
import io.gossip.StoreKey;
import io.gossip.Subscription;
import io.gossip.Topic;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** What users do most, each in a line. */
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@ExtendWith(UdpByDefault.class)
class TenTasksTest {
    private static final StoreKey<String> ROLE = StoreKey.utf8("role");
    private static final Question<String, String> ECHO = Question.utf8("echo");
    private static final Topic<String> NEWS = Topic.utf8("news");
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final NodeId A = NodeId.of("a");
    private static final NodeId B = NodeId.of("b");

    private static <T> T next(final BlockingQueue<T> heard) throws InterruptedException {
        final T next = heard.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        assertTrue(next != null, "nothing came");
        return next;
    }

    @Test
    void shouldTakeALineEach() throws InterruptedException {
        final BlockingQueue<Map<NodeId, String>> seen = new LinkedBlockingQueue<>();
        final BlockingQueue<String> news = new LinkedBlockingQueue<>();
        try (Gossiper a = Gossiper.node("a").build()) {
            a.start();
            try (Gossiper node = Gossiper.node("b").build()) {
                assertTrue(node.start(a.address()).isJoined());
                a.messenger().answer(ECHO, asked -> asked.answer(asked.value()));
                a.messenger().subscribe(NEWS, message -> news.add(message.value()));

                node.updateSelf(ROLE, "primary");
                assertTrue(a.await(store -> store.values(ROLE).equals(Map.of(B, "primary")), PATIENCE));
                assertEquals(Map.of(B, "primary"), node.values(ROLE));

                final Subscription watch = node.watch(ROLE, seen::add);
                assertEquals(Map.of(B, "primary"), next(seen));
                a.updateSelf(ROLE, "standby");
                assertEquals(Map.of(A, "standby", B, "primary"), next(seen));
                node.removeSelf(ROLE);
                assertEquals(Map.of(A, "standby"), next(seen), "its own write");
                watch.close();

                assertEquals(NodeStatus.UP, node.selfStatus());
                assertEquals(
                        "hi",
                        node.messenger()
                                .ask(A, ECHO, "hi", Duration.ofSeconds(5))
                                .join());
                node.messenger().publish(NEWS, "hello");
                assertEquals("hello", next(news));
            }
            assertTrue(a.await(store -> store.view().quorum().members() == 1, PATIENCE), "b has left for good");
            assertEquals(NodeStatus.UP, a.selfStatus());
        }
    }
}
