package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipEvent;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.Question;
import io.gossip.Retention;
import io.gossip.Topic;
import io.gossip.core.messenger.unicast.ForgetfulMessenger;
import io.gossip.core.seal.SealKey;
import io.gossip.sim.ObservedEvent;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.simulation.Recorder.Packet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * What the rules of {@link io.gossip.core.seal} are for, as applications see it: members write, publish, tell and ask, come and go, and somebody
 * without a key sends all that was ever sent again, to each of them. Nothing is heard twice, nobody comes back, no quorum changes, no death
 * is hidden.
 */
@Execution(ExecutionMode.CONCURRENT)
class RecordedClusterSimulation {
    private static final Topic<String> NOTES = Topic.utf8("notes");
    private static final Question<String, String> ECHO = Question.utf8("echo");
    private static final Duration STEP = Duration.ofMillis(100);
    private static final Duration REAP = Duration.ofMinutes(1);
    private static final Duration FORGET = Duration.ofMinutes(2);
    private static final int NODES = 6;
    private static final int OLD_COPIES = 20;

    private final VirtualCluster cluster = VirtualCluster.builder()
            .nodes(NODES)
            .seed(Long.getLong("seed", 3))
            .keys(new SealKey(new byte[SealKey.SECRET_LENGTH]).text())
            .configure(config -> config.retention(new Retention(REAP, FORGET, Duration.ofSeconds(10))))
            .start();

    private final SplittableRandom random = new SplittableRandom(1);
    private Recorder recorder;
    /** What was sent in each step. */
    private final List<List<Packet>> recorded = new ArrayList<>();
    /** How often something was heard, by the life of the one that heard it. */
    private final Map<String, Integer> heard = new TreeMap<>();

    private final List<CompletableFuture<String>> answers = new ArrayList<>();
    private boolean isForgetful;
    private int words;

    private void begin() {
        cluster.await("all join", cluster.views()::allSeeTheLive, Clusters.LIMIT);
        cluster.nodes().forEach(this::listen);
        recorder = new Recorder(cluster);
    }

    private void listen(final VirtualNode node) {
        final String listener = node.id() + " in life " + node.life() + " heard ";
        node.messenger().subscribe(NOTES, note -> heard.merge(listener + first(note.value()), 1, Integer::sum));
        node.messenger().answer(ECHO, asked -> {
            heard.merge(listener + asked.value(), 1, Integer::sum);
            asked.answer(asked.value());
        });
    }

    private static String first(final String text) {
        return text.split(" ", 2)[0];
    }

    private List<VirtualNode> live() {
        return cluster.nodes().stream().filter(VirtualNode::isRunning).toList();
    }

    private VirtualNode any() {
        return live().get(random.nextInt(live().size()));
    }

    private void run(final int steps) {
        for (int i = 0; i < steps; i++) {
            recorded.add(recorder.take());
            say(any(), any());
            repeat();
            cluster.run(STEP);
            if (isForgetful) {
                live().forEach(node -> ForgetfulMessenger.forget(node.messenger()));
            }
        }
    }

    private void say(final VirtualNode from, final VirtualNode to) {
        final String word = "word" + words++;
        switch (words % 5) {
            case 0 -> cluster.write(from.id().value(), Clusters.KEY, word);
            case 1 -> from.messenger().publish(NOTES, word);
            case 2 -> from.messenger().tell(to.id(), NOTES, word);
            case 3 -> from.messenger().tell(to.id(), NOTES, word + " " + "x".repeat(5_000));
            default -> answers.add(from.messenger().ask(to.id(), ECHO, word, Duration.ofSeconds(5)));
        }
    }

    /** What is new goes to one member after the other; and something old to any. */
    private void repeat() {
        final List<VirtualNode> victims = live();
        for (int back = 0; back < Math.min(victims.size(), recorded.size()); back++) {
            for (final Packet packet : recorded.get(recorded.size() - 1 - back)) {
                recorder.repeat(packet, victims.get(back));
            }
        }
        for (int i = 0; i < OLD_COPIES; i++) {
            final List<Packet> old = recorded.get(random.nextInt(recorded.size()));
            if (!old.isEmpty()) {
                recorder.repeat(old.get(random.nextInt(old.size())), any());
            }
        }
    }

    /** A newcomer speaks to all before it knows them, or they it. */
    private void welcome(final String id) {
        final VirtualNode newcomer = cluster.add(id);
        listen(newcomer);
        cluster.await(id + " sees all", () -> newcomer.store().view().quorum().up() == live().size(), Clusters.LIMIT);
        live().stream()
                .filter(node -> node != newcomer)
                .forEach(node -> newcomer.messenger().tell(node.id(), NOTES, "greeting" + id + node.id()));
        run(20);
    }

    private void awaitStatus(final String id, final NodeStatus status) {
        final Duration begin = cluster.elapsed();
        while (!live().stream().allMatch(node -> statusOf(id, node) == status)) {
            run(1);
            assertTrue(cluster.elapsed().minus(begin).toSeconds() < 10, () -> id + " is not " + status);
        }
    }

    private static NodeStatus statusOf(final String id, final VirtualNode observer) {
        final var member = observer.store().view().members().get(NodeId.of(id));
        return member == null ? NodeStatus.INVALID : member.status();
    }

    private void liveThrough() {
        begin();
        run(30);
        welcome("n6");
        run(20);
        cluster.crash("n1");
        awaitStatus("n1", NodeStatus.DOWN);
        run(20);
        cluster.restart("n1");
        listen(cluster.node("n1"));
        awaitStatus("n1", NodeStatus.UP);
        cluster.leave("n2");
        run(50);
        welcome("n7");
        run(50);
    }

    private List<String> heardAgain() {
        return heard.entrySet().stream()
                .filter(entry -> entry.getValue() > 1)
                .map(Map.Entry::toString)
                .toList();
    }

    @Test
    @Tag("long")
    void shouldBeAsIfNothingWereRepeated() {
        liveThrough();
        assertEquals(List.of(), heardAgain());
        assertTrue(heard.size() > words, () -> "heard=" + heard.size() + " words=" + words);
        assertTrue(answers.stream()
                        .filter(answer -> answer.isDone() && !answer.isCompletedExceptionally())
                        .count()
                > answers.size() / 2);
        // Long after n2 is forgotten.
        run(10);
        cluster.run(REAP.plus(FORGET));
        final Duration late = cluster.elapsed();
        for (final List<Packet> step : List.copyOf(recorded)) {
            for (final Packet packet : step) {
                recorder.repeat(packet, any());
            }
            cluster.run(Duration.ofMillis(5));
        }
        assertEquals(List.of(), heardAgain());
        for (final VirtualNode node : live()) {
            assertFalse(node.store().view().members().containsKey(NodeId.of("n2")), node::toString);
            assertTrue(node.events().stream().noneMatch(seen -> seen.elapsedNs() > late.toNanos()), node::toString);
            assertTrue(keptQuorum(node), node::toString);
        }
    }

    /** Whether it never lost it in its present life. */
    private static boolean keptQuorum(final VirtualNode node) {
        boolean hadQuorum = false;
        for (final ObservedEvent seen : node.events()) {
            if (seen.life() == node.life() && seen.event() instanceof final GossipEvent.QuorumChanged change) {
                if (hadQuorum && !change.quorum().inQuorum()) {
                    return false;
                }
                hadQuorum = change.quorum().inQuorum();
            }
        }
        return hadQuorum;
    }

    @Test
    void shouldHearSomethingAgainWhereMessagesAreNotRemembered() {
        isForgetful = true;
        liveThrough();
        assertFalse(heardAgain().isEmpty());
    }
}
