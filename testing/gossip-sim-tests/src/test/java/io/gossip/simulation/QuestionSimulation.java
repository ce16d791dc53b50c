package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Answers;
import io.gossip.Asked;
import io.gossip.LifecycleException;
import io.gossip.Message;
import io.gossip.NoAnswer;
import io.gossip.NoAnswerException;
import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.Question;
import io.gossip.Retention;
import io.gossip.Spread;
import io.gossip.StoreKey;
import io.gossip.Topic;
import io.gossip.UnknownNodeException;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What one member asks another is answered at most once, and every question ends; the numbers in the names are those of docs/messages.md. */
class QuestionSimulation {
    private static final Question<String, String> ECHO = Question.utf8("echo");
    private static final Duration LIMIT = Duration.ofSeconds(5);

    private static VirtualCluster cluster(final int nodes, final double loss) {
        return cluster(nodes, loss, 7);
    }

    private static VirtualCluster cluster(final int nodes, final double loss, final long seed) {
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(nodes)
                .seed(seed)
                .link(LinkModel.lan().withLoss(loss))
                .start();
        cluster.await("all agree", cluster.views()::allHoldTheSame, Duration.ofMinutes(1));
        cluster.run(Duration.ofSeconds(3));
        return cluster;
    }

    private static NodeId id(final String name) {
        return NodeId.of(name);
    }

    /** A test must not wait: nobody would come. */
    private static <T> T valueOf(final CompletableFuture<T> future) {
        assertTrue(future.isDone(), "not done");
        return future.join();
    }

    private static NoAnswer reasonOf(final CompletableFuture<?> future) {
        final Throwable cause =
                assertThrows(CompletionException.class, () -> valueOf(future)).getCause();
        return assertInstanceOf(NoAnswerException.class, cause).reason();
    }

    private static long count(final VirtualNode node, final NodeCounter counter) {
        return node.node().counters().value(counter);
    }

    @Test
    void shouldAnswerWithinARoundTrip() {
        final VirtualCluster cluster = cluster(5, 0);
        cluster.node("n1").messenger().answer(ECHO, asked -> asked.answer(asked.from() + " " + asked.value()));
        final CompletableFuture<String> answer = cluster.node("n0").messenger().ask(id("n1"), ECHO, "hello", LIMIT);
        cluster.run(Duration.ofMillis(2));
        assertTrue(answer.isDone());
        assertEquals("n0 hello", valueOf(answer));
        assertEquals(0, count(cluster.node("n0"), NodeCounter.QUESTIONS_REPEATED));
    }

    @Test
    void shouldAnswerItself() {
        final VirtualCluster cluster = cluster(1, 0);
        cluster.node("n0").messenger().answer(ECHO, asked -> asked.answer(asked.value()));
        final CompletableFuture<String> answer = cluster.node("n0").messenger().ask(id("n0"), ECHO, "me", LIMIT);
        cluster.run(Duration.ofMillis(1));
        assertEquals("me", valueOf(answer));
    }

    @Test
    void shouldCarryWhatNoDatagramHolds() {
        final VirtualCluster cluster = cluster(3, 0.05);
        cluster.node("n1").messenger().answer(ECHO, asked -> asked.answer(asked.value() + asked.value()));
        final String text = "x".repeat(20_000);
        final CompletableFuture<String> answer = cluster.node("n0").messenger().ask(id("n1"), ECHO, text, LIMIT);
        cluster.run(Duration.ofSeconds(2));
        assertEquals(text + text, valueOf(answer));
    }

    /** Whatever is lost and repeated, and however late the answer. */
    @ParameterizedTest(name = "loss {0}")
    @ValueSource(doubles = {0.05, 0.3})
    @Tag("long")
    void shouldCallAnAnswererOnceAtTheMostM7(final double loss) {
        final VirtualCluster cluster = cluster(8, loss);
        final Map<String, Integer> calls = new HashMap<>();
        final List<Asked<String, String>> slow = new ArrayList<>();
        for (final VirtualNode node : cluster.nodes()) {
            node.messenger().answer(ECHO, asked -> {
                calls.merge(node.id() + " " + asked.value(), 1, Integer::sum);
                if (asked.value().endsWith("3")) {
                    slow.add(asked);
                } else {
                    asked.answer(asked.value());
                }
            });
        }
        final Random random = new Random(3);
        final Map<String, CompletableFuture<String>> asked = new LinkedHashMap<>();
        for (int i = 0; i < 600; i++) {
            final String value = "q" + i;
            final int from = random.nextInt(8);
            final int to = (from + 1 + random.nextInt(7)) % 8;
            asked.put(
                    value, cluster.node("n" + from).messenger().ask(id("n" + to), ECHO, value, Duration.ofSeconds(20)));
            cluster.run(Duration.ofMillis(10));
            if (i % 50 == 0) {
                slow.forEach(one -> one.answer(one.value()));
                slow.clear();
            }
        }
        slow.forEach(one -> one.answer(one.value()));
        cluster.run(Duration.ofSeconds(21));
        asked.forEach((value, answer) -> assertEquals(value, valueOf(answer)));
        assertEquals(600, calls.size());
        assertTrue(calls.values().stream().allMatch(number -> number == 1), calls::toString);
    }

    @Test
    void shouldEndEveryQuestionAtItsLimitM8() {
        final VirtualCluster cluster = cluster(6, 0);
        for (final VirtualNode node : cluster.nodes()) {
            node.messenger().answer(ECHO, asked -> {});
        }
        cluster.node("n2").messenger().answer(Question.utf8("other"), asked -> asked.answer(""));
        cluster.cut("n0", "n3");
        final List<CompletableFuture<String>> all = new ArrayList<>();
        for (int i = 1; i < 6; i++) {
            all.add(cluster.node("n0").messenger().ask(id("n" + i), ECHO, "", Duration.ofMillis(900)));
        }
        cluster.run(Duration.ofMillis(899));
        assertTrue(all.stream().noneMatch(CompletableFuture::isDone));
        cluster.run(Duration.ofMillis(2));
        assertTrue(all.stream().allMatch(CompletableFuture::isDone));
        assertEquals(NoAnswer.AT_WORK, reasonOf(all.get(0)));
    }

    @Test
    void shouldEndAQuestionWhenItsMemberFailsM9() {
        final VirtualCluster cluster = cluster(10, 0);
        cluster.node("n4").messenger().answer(ECHO, asked -> {});
        final CompletableFuture<String> answer =
                cluster.node("n0").messenger().ask(id("n4"), ECHO, "", Duration.ofMinutes(1));
        cluster.run(Duration.ofMillis(50));
        cluster.crash("n4");
        cluster.await(
                "noticed", () -> cluster.node("n0").node().status(id("n4")) != NodeStatus.UP, Duration.ofSeconds(20));
        assertTrue(answer.isDone());
        assertEquals(NoAnswer.FAILED, reasonOf(answer));
    }

    @Test
    void shouldNotAskAProcessThatWasReplacedM9() {
        final VirtualCluster cluster = cluster(4, 0);
        cluster.node("n1").messenger().answer(ECHO, asked -> {});
        final CompletableFuture<String> answer =
                cluster.node("n0").messenger().ask(id("n1"), ECHO, "", Duration.ofMinutes(1));
        cluster.run(Duration.ofMillis(10));
        cluster.crash("n1");
        cluster.restart("n1");
        final Set<String> heard = new HashSet<>();
        cluster.node("n1").messenger().answer(ECHO, asked -> heard.add(asked.value()));
        cluster.run(Duration.ofSeconds(3));
        assertEquals(NoAnswer.NEW_LIFE, reasonOf(answer));
        assertTrue(heard.isEmpty());
    }

    @Test
    void shouldSayWhyThereIsNoAnswerM10() {
        final VirtualCluster cluster = cluster(3, 0);
        final Question<String, String> refused = Question.utf8("refused");
        final Question<String, String> thrown = Question.utf8("thrown");
        cluster.node("n1").messenger().answer(refused, asked -> asked.refuse("not today"));
        cluster.node("n1").messenger().answer(thrown, asked -> {
            throw new IllegalStateException("on purpose");
        });
        final var n0 = cluster.node("n0").messenger();
        final CompletableFuture<String> none = n0.ask(id("n1"), ECHO, "", LIMIT);
        final CompletableFuture<String> no = n0.ask(id("n1"), refused, "", LIMIT);
        final CompletableFuture<String> failed = n0.ask(id("n1"), thrown, "", LIMIT);
        final CompletableFuture<String> unknown = n0.ask(id("nobody"), ECHO, "", LIMIT);
        cluster.run(Duration.ofMillis(10));
        assertEquals(NoAnswer.NO_ANSWERER, reasonOf(none));
        assertFalse(NoAnswer.NO_ANSWERER.mayHaveRun());
        assertEquals(NoAnswer.REFUSED, reasonOf(no));
        assertTrue(assertThrows(CompletionException.class, () -> valueOf(no))
                .getMessage()
                .contains("words='not today'"));
        assertEquals(NoAnswer.REFUSED, reasonOf(failed));
        assertInstanceOf(
                UnknownNodeException.class,
                assertThrows(CompletionException.class, () -> valueOf(unknown)).getCause());
    }

    @Test
    void shouldAnswerWithWhatIsFoundLater() {
        final VirtualCluster cluster = cluster(3, 0);
        final Map<String, CompletableFuture<String>> found = new HashMap<>();
        cluster.node("n1").messenger().answer(ECHO, asked -> {
            found.put(asked.value(), new CompletableFuture<>());
            asked.answerWith(found.get(asked.value()));
        });
        final var n0 = cluster.node("n0").messenger();
        final CompletableFuture<String> sound = n0.ask(id("n1"), ECHO, "sound", LIMIT);
        final CompletableFuture<String> failed = n0.ask(id("n1"), ECHO, "failed", LIMIT);
        final CompletableFuture<String> tooLong = n0.ask(id("n1"), ECHO, "too long", LIMIT);
        cluster.run(Duration.ofMillis(10));
        assertFalse(sound.isDone());

        found.get("sound").complete("here it is");
        found.get("failed").completeExceptionally(new IllegalStateException("on purpose"));
        found.get("too long").complete("x".repeat(1 << 20));
        cluster.run(Duration.ofMillis(10));
        assertEquals("here it is", valueOf(sound));
        assertEquals(NoAnswer.REFUSED, reasonOf(failed));
        assertTrue(assertThrows(CompletionException.class, () -> valueOf(failed))
                .getMessage()
                .contains("on purpose"));
        assertEquals(NoAnswer.REFUSED, reasonOf(tooLong));
    }

    @Test
    void shouldGetRoundALinkThatWorksOneWayOnly() {
        final VirtualCluster cluster = cluster(6, 0);
        cluster.node("n1").messenger().answer(ECHO, asked -> asked.answer(asked.value()));
        cluster.cut("n1", "n0");
        final CompletableFuture<String> answer = cluster.node("n0").messenger().ask(id("n1"), ECHO, "round", LIMIT);
        cluster.run(Duration.ofMillis(500));
        assertEquals("round", valueOf(answer));
    }

    @Test
    void shouldSayWhoIsMissing() {
        final VirtualCluster cluster = cluster(20, 0.05);
        for (final VirtualNode node : cluster.nodes()) {
            if (!node.id().value().equals("n7")) {
                node.messenger().answer(ECHO, asked -> asked.answer(node.id().value()));
            }
        }
        cluster.pause("n9");
        final Answers<String> answers = cluster.node("n0").messenger().askAll(ECHO, "", Duration.ofSeconds(1));
        final Map<String, String> heard = new HashMap<>();
        answers.forEach((node, answer) -> heard.put(node.value(), answer));
        final CompletableFuture<Map<NodeId, String>> ten = answers.first(10);
        cluster.run(Duration.ofMillis(100));
        assertTrue(valueOf(ten).size() >= 10);
        cluster.run(Duration.ofSeconds(1));
        assertEquals(17, valueOf(answers.all()).size());
        assertEquals(17, heard.size());
        assertTrue(heard.entrySet().stream().allMatch(entry -> entry.getKey().equals(entry.getValue())));
        assertEquals(Map.of(id("n7"), NoAnswer.NO_ANSWERER, id("n9"), NoAnswer.SILENT), answers.missing());
    }

    @Test
    void shouldSayThatWhoIsNoMemberHasLeft() {
        final VirtualCluster cluster = cluster(2, 0);
        final Answers<String> answers =
                cluster.node("n0").messenger().askEach(List.of(id("nobody")), ECHO, "", Duration.ofSeconds(1));
        cluster.run(Duration.ofMillis(10));
        assertEquals(Map.of(id("nobody"), NoAnswer.LEFT), answers.missing());
    }

    @Test
    void shouldTellWhoWaitsNoLonger() {
        final VirtualCluster cluster = cluster(3, 0);
        final List<Asked<String, String>> asked = new ArrayList<>();
        cluster.node("n1").messenger().answer(ECHO, asked::add);
        final CompletableFuture<String> answer = cluster.node("n0").messenger().ask(id("n1"), ECHO, "", LIMIT);
        cluster.run(Duration.ofMillis(10));
        assertTrue(asked.get(0).left().compareTo(Duration.ofSeconds(4)) > 0);
        answer.cancel(false);
        cluster.run(Duration.ofMillis(10));
        assertEquals(Duration.ZERO, asked.get(0).left());
        assertTrue(asked.get(0).answer("late"));
        assertFalse(asked.get(0).answer("twice"));
    }

    /** It is said of nobody who does not have it. */
    @ParameterizedTest(name = "loss {0}")
    @ValueSource(doubles = {0, 0.2})
    @Tag("long")
    void shouldKnowWhenAllHaveAWriteM11(final double loss) {
        final StoreKey<Long> key = StoreKey.int64("k");
        final VirtualCluster cluster = cluster(30, loss);
        for (long i = 1; i <= 10; i++) {
            cluster.write("n0", key, i);
            final Spread spread = cluster.node("n0").messenger().spread(LIMIT);
            final long value = i;
            final CompletableFuture<Void> checked = spread.reached(1).thenAccept(isReached -> {
                assertTrue(isReached);
                cluster.nodes()
                        .forEach(node -> assertEquals(
                                value, node.store().value(id("n0"), key).orElseThrow()));
            });
            // Any repetition can be lost too, so only the timeout bounds the wait.
            cluster.run(loss == 0 ? Duration.ofMillis(50) : LIMIT);
            valueOf(checked);
            assertTrue(spread.missing().isEmpty());
        }
    }

    @Test
    void shouldNotReportASpreadAsReachedWhenAnIsolatedNodeDiscardsItsMembers() {
        final Duration second = Duration.ofSeconds(1);
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(3)
                .configure(node -> node.retention(new Retention(second, second.multipliedBy(3), second)))
                .start();
        cluster.run(Duration.ofSeconds(3));
        cluster.partition("n0");
        cluster.write("n0", StoreKey.int64("last"), 1L);
        final Spread spread = cluster.node("n0").messenger().spread(Duration.ofMinutes(1));
        final CompletableFuture<Boolean> isReached = spread.reached(1);
        cluster.run(Duration.ofMillis(100));

        cluster.pause("n0");
        cluster.run(Duration.ofSeconds(4));
        cluster.resume("n0");
        cluster.run(second);

        assertFalse(valueOf(isReached));
        assertEquals(Set.of(id("n1"), id("n2")), spread.missing());
    }

    @Test
    void shouldTellOneMemberAlone() {
        final Topic<String> topic = Topic.utf8("note");
        final VirtualCluster cluster = cluster(3, 0);
        final List<Message<String>> heard = new ArrayList<>();
        final List<Message<String>> others = new ArrayList<>();
        cluster.node("n1").messenger().subscribe(topic, heard::add);
        cluster.node("n2").messenger().subscribe(topic, others::add);
        assertTrue(cluster.node("n0").messenger().tell(id("n1"), topic, "psst"));
        assertFalse(cluster.node("n0").messenger().tell(id("nobody"), topic, "psst"));
        cluster.run(Duration.ofMillis(5));
        assertEquals(List.of(new Message<>(id("n0"), topic, "psst", 0, false)), heard);
        assertTrue(others.isEmpty());
    }

    /** No member takes more than half of the room for questions, so there is always some for the others. */
    @Test
    @Tag("long")
    void shouldKeepNoMoreThanIsAllowedM12() {
        final VirtualCluster cluster = cluster(4, 0);
        final List<Asked<String, String>> kept = new ArrayList<>();
        cluster.node("n1").messenger().answer(ECHO, kept::add);
        final List<CompletableFuture<String>> flood = new ArrayList<>();
        for (int i = 0; i < 3_000; i++) {
            flood.add(cluster.node("n0").messenger().ask(id("n1"), ECHO, "" + i, LIMIT));
        }
        cluster.run(Duration.ofSeconds(1));
        assertEquals(512, kept.size());
        assertEquals(2_488, flood.stream().filter(CompletableFuture::isDone).count());
        flood.stream().filter(CompletableFuture::isDone).forEach(done -> assertEquals(NoAnswer.BUSY, reasonOf(done)));
        final CompletableFuture<String> other = cluster.node("n2").messenger().ask(id("n1"), ECHO, "other", LIMIT);
        cluster.run(Duration.ofMillis(10));
        assertEquals(513, kept.size());
        kept.get(512).answer("room");
        cluster.run(Duration.ofMillis(10));
        assertEquals("room", valueOf(other));
    }

    /** Ten times as much as may be sent, for a while: nobody is suspected, and writes are as fast as ever. */
    @Test
    void shouldDelayNothingElseM13() {
        final VirtualCluster cluster = cluster(10, 0.05);
        final Topic<byte[]> topic = Topic.bytes("noise");
        final byte[] noise = new byte[1_000];
        for (int i = 0; i < 5_000; i++) {
            for (int node = 1; node < 10; node++) {
                cluster.node("n0").messenger().tell(id("n" + node), topic, noise);
            }
            cluster.run(Duration.ofMillis(2));
        }
        final long dropped = count(cluster.node("n0"), NodeCounter.MESSAGES_DROPPED);
        assertTrue(dropped > 30_000, () -> "dropped=" + dropped);
        for (final VirtualNode node : cluster.nodes()) {
            assertEquals(0, count(node, NodeCounter.SUSPICIONS), node::toString);
        }
    }

    /** Neither reaches the other: each try costs one packet more, and nobody passes on what was passed on to him. */
    @Test
    void shouldEndWhatIsPassedOnM14() {
        final VirtualCluster cluster = cluster(6, 0);
        cluster.node("n1").messenger().answer(ECHO, asked -> asked.answer(asked.value()));
        cluster.cut("n0", "n1");
        cluster.cut("n1", "n0");
        final CompletableFuture<String> answer = cluster.node("n0").messenger().ask(id("n1"), ECHO, "round", LIMIT);
        cluster.run(Duration.ofMillis(500));
        assertEquals("round", valueOf(answer));
        final long forwarded = cluster.nodes().stream()
                .mapToLong(node -> count(node, NodeCounter.MESSAGES_FORWARDED))
                .sum();
        assertTrue(forwarded >= 2 && forwarded <= 4, () -> "forwarded=" + forwarded);
    }

    @Test
    void shouldEndAllWhenItsNodeStops() {
        final VirtualCluster cluster = cluster(3, 0);
        cluster.node("n1").messenger().answer(ECHO, asked -> {});
        final var messenger = cluster.node("n0").messenger();
        final CompletableFuture<String> answer = messenger.ask(id("n1"), ECHO, "", LIMIT);
        final Answers<String> all = messenger.askAll(ECHO, "", LIMIT);
        cluster.run(Duration.ofMillis(20));
        cluster.leave("n0");
        cluster.run(Duration.ofSeconds(3));
        assertInstanceOf(
                LifecycleException.class,
                assertThrows(CompletionException.class, () -> valueOf(answer)).getCause());
        assertTrue(all.all().isDone());
        assertEquals(NoAnswer.CANCELLED, all.missing().get(id("n1")));
        assertTrue(messenger.ask(id("n1"), ECHO, "", LIMIT).isCompletedExceptionally());
        assertThrows(LifecycleException.class, () -> messenger.askAll(ECHO, "", LIMIT));
    }
}
