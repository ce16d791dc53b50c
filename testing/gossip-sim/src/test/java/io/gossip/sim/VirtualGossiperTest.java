package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.LifecycleException;
import io.gossip.NodeHealth;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.Question;
import io.gossip.StoreKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Code that is written for production, on a node in virtual time. */
class VirtualGossiperTest {
    private static final StoreKey<String> ROLE = StoreKey.utf8("role");
    private static final Question<String, String> ECHO = Question.utf8("echo");
    private static final NodeId A = NodeId.of("a");
    private static final NodeId B = NodeId.of("b");
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final VirtualCluster cluster =
            VirtualCluster.builder().nodes("a", "b", "c").seed(5).start();
    private final Gossiper node;

    VirtualGossiperTest() {
        cluster.await("all see all", cluster.views()::allSeeTheLive, Duration.ofSeconds(30));
        this.node = cluster.node("a").gossiper();
    }

    @Test
    void shouldLetVirtualTimePassWhileCodeWaits() {
        cluster.write("b", ROLE, "primary");
        final Duration before = cluster.elapsed();
        assertTrue(node.await(store -> store.values(ROLE).equals(Map.of(B, "primary")), SECOND));
        assertTrue(cluster.elapsed().minus(before).compareTo(SECOND) < 0, "it went on as soon as it held");
        assertFalse(node.await(store -> false, SECOND));
        assertTrue(cluster.elapsed().minus(before).compareTo(SECOND) >= 0, "all of the time");
        assertTrue(node.awaitStatus(NodeStatus.UP, Duration.ZERO));
        assertTrue(node.ping(B, cluster.node("b").address()).toNanos() > 0);
        final var join = node.joinAsync(List.of(cluster.node("c").address()));
        assertTrue(node.await(store -> join.isDone(), SECOND) && join.join().isJoined());
    }

    @Test
    void shouldHearOfAKilledMember() {
        final List<Map<NodeId, String>> seen = new ArrayList<>();
        cluster.write("b", ROLE, "primary");
        cluster.run(SECOND);
        final var watch = node.watch(ROLE, seen::add);
        cluster.run(SECOND);
        assertEquals(List.of(Map.of(B, "primary")), seen);
        node.updateSelf(ROLE, "standby");
        cluster.run(SECOND);
        assertEquals(Map.of(A, "standby", B, "primary"), seen.get(seen.size() - 1));
        cluster.crash("b");
        cluster.run(SECOND);
        assertEquals(Map.of(A, "standby"), seen.get(seen.size() - 1));
        watch.close();
        final int count = seen.size();
        node.updateSelf(ROLE, "primary");
        cluster.run(SECOND);
        assertEquals(count, seen.size());
    }

    @Test
    void shouldAnswerAndRefuseToWaitInAListener() {
        final List<Throwable> thrown = new ArrayList<>();
        cluster.node("b").gossiper().messenger().answer(ECHO, asked -> asked.answer(asked.value() + '!'));
        final var answer = node.messenger().ask(B, ECHO, "hi", SECOND);
        final var _ = answer.thenAccept(text -> {
            try {
                node.await(store -> false, SECOND);
            } catch (final LifecycleException e) {
                thrown.add(e);
            }
        });
        assertTrue(node.await(store -> answer.isDone(), SECOND));
        assertEquals("hi!", answer.join());
        assertEquals(1, thrown.size(), "a listener that waits would wait for itself");
    }

    @Test
    void shouldShowWhatModulesReport() {
        final NodeHealth.Problem problem = new NodeHealth.Problem("jobs-late", "jobs are late", "add a worker");
        cluster.node("b").reportProblems("jobs", List.of(problem));
        final Gossiper other = cluster.node("b").gossiper();
        assertEquals(List.of(problem), other.health().problems());
        other.moduleSupport().reportProblems("jobs", List.of());
        assertEquals(List.of(), other.health().problems());
        assertEquals(List.of(), cluster.node("b").reportedProblems());
    }

    @Test
    void shouldSayGoodByeOrEndWithoutAWord() {
        final Gossiper other = cluster.node("c").gossiper();
        assertTrue(node.stop(SECOND));
        assertFalse(cluster.node("a").isRunning());
        assertEquals(NodeStatus.DOWN, node.selfStatus());
        assertThrows(LifecycleException.class, () -> node.stop(SECOND));
        assertTrue(other.await(store -> store.view().up().size() == 2, SECOND));
        other.close();
        assertFalse(cluster.node("c").isRunning());
        other.close();
        assertThrows(LifecycleException.class, () -> cluster.node("c").gossiper());
        cluster.restart("c");
        assertEquals(NodeStatus.DOWN, other.selfStatus(), "the process that has ended stays so");
        assertTrue(cluster.node("c").gossiper().awaitStatus(NodeStatus.UP, Duration.ofSeconds(10)));
    }
}
