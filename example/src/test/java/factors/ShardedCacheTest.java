package factors;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.Question;
import io.gossip.services.Places;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Three members in virtual time, over a network that loses every tenth packet. */
class ShardedCacheTest {
    private static final Question<String, String> QUESTION = Question.utf8("question");
    private static final int KEYS = 100;

    private final VirtualCluster cluster = VirtualCluster.builder()
            .failOnListenerError()
            .nodes("a", "b", "c")
            .seed(1)
            .link(LinkModel.lan().withLoss(0.1))
            .start();
    private final Map<String, ShardedCache<String, String>> caches = new HashMap<>();
    private final Map<String, Places> places = new HashMap<>();
    /** Keys that somebody had to find the answer to, each time. */
    private final List<String> found = new ArrayList<>();

    @BeforeEach
    void startAll() {
        cluster.nodes().forEach(this::serve);
        awaitAll();
    }

    private void serve(final VirtualNode node) {
        final RecentAnswers<String, String> own = new RecentAnswers<>(
                key -> {
                    found.add(key);
                    return key + " by " + node.id();
                },
                Runnable::run);
        final Places one = Places.of(node, "answers", 1);
        one.join();
        places.put(node.id().toString(), one);
        caches.put(node.id().toString(), new ShardedCache<>(node.id(), one, node.messenger(), QUESTION, own));
    }

    private void awaitAll() {
        cluster.await("all see all", this::isWhole, Duration.ofMinutes(1));
    }

    /** Whether all that run see all that run, and where each has its place. */
    private boolean isWhole() {
        final long running =
                cluster.nodes().stream().filter(VirtualNode::isRunning).count();
        return cluster.views().allSeeTheLive()
                && cluster.nodes().stream()
                        .filter(VirtualNode::isRunning)
                        .allMatch(node ->
                                places.get(node.id().toString()).shares().size() == running);
    }

    private List<CompletableFuture<String>> askForAll(final String node) {
        final List<CompletableFuture<String>> answers = new ArrayList<>();
        for (int key = 0; key < KEYS; key++) {
            answers.add(caches.get(node).get("key " + key));
        }
        return answers;
    }

    private List<String> answers(final List<CompletableFuture<String>> asked) {
        cluster.await(
                "all are answered", () -> asked.stream().allMatch(CompletableFuture::isDone), Duration.ofMinutes(1));
        return asked.stream().map(CompletableFuture::join).toList();
    }

    @Test
    void shouldFindEachAnswerOnceWhoeverIsAsked() {
        final List<String> answers = answers(askForAll("a"));
        assertEquals(answers, answers(askForAll("b")));
        assertEquals(answers, answers(askForAll("c")));
        assertEquals(KEYS, found.size());
    }

    @Test
    void shouldAnswerAllThatWasAskedWhenAMemberIsKilled() {
        cluster.crash("b");
        final List<CompletableFuture<String>> asked = askForAll("a");
        assertEquals(KEYS, answers(asked).size());
        awaitAll();
        assertEquals(KEYS, answers(askForAll("c")).size());
    }

    @Test
    void shouldAnswerAllThatWasAskedWhenEachIsRestartedInTurn() {
        for (final VirtualNode node : cluster.nodes()) {
            final String other = node.id().toString().equals("a") ? "b" : "a";
            final List<CompletableFuture<String>> asked = askForAll(other);
            cluster.leave(node.id().toString());
            assertEquals(KEYS, answers(asked).size());
            cluster.await("it has left", () -> !node.isRunning(), Duration.ofMinutes(1));
            cluster.restart(node.id().toString());
            serve(node);
            awaitAll();
        }
    }

    @Test
    void shouldComputeEachAnswerOnceWhenAllMembersAskAtOnce() {
        final List<CompletableFuture<String>> asked = new ArrayList<>();
        for (int burst = 0; burst < 10; burst++) {
            caches.keySet().forEach(node -> asked.addAll(askForAll(node)));
        }
        assertEquals(KEYS, answers(asked).stream().distinct().count());
        assertEquals(KEYS, found.size());
    }

    @Test
    void shouldAgreeAgainAfterAPartitionAndAJoin() {
        cluster.partition("a");
        answers(askForAll("a"));
        answers(askForAll("b"));
        assertEquals(2 * KEYS, found.size(), "each side computes its own answers");
        cluster.heal();
        serve(cluster.add("d"));
        awaitAll();
        assertEquals(answers(askForAll("a")), answers(askForAll("d")));
    }
}
