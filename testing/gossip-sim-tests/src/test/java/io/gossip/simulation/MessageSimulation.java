package io.gossip.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.BackPressureException;
import io.gossip.Message;
import io.gossip.MessageListener;
import io.gossip.Messenger;
import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.Topic;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What members publish is heard once, in order, or said to be missed; the numbers in the names are those of the rules in docs/messages.md. */
class MessageSimulation {
    private static final Topic<Long> TOPIC = Topic.int64("count");
    private static final StoreKey<Long> KEY = StoreKey.int64("count");

    /** Writes down what a listener is told, and sees that numbers rise. */
    private static final class Ear implements MessageListener<Long> {
        private final Map<NodeId, List<Message<Long>>> heard = new HashMap<>();
        private final Map<NodeId, Long> missed = new HashMap<>();

        @Override
        public void onMessage(final Message<Long> message) {
            final List<Message<Long>> before = heard.computeIfAbsent(message.from(), from -> new ArrayList<>());
            final boolean isFirst = before.isEmpty();
            assertTrue(
                    isFirst || message.number() > before.get(before.size() - 1).number() || message.number() == 1,
                    () -> "not in order: " + message);
            before.add(message);
        }

        @Override
        public void onMissed(final NodeId from, final long atMost) {
            missed.merge(from, atMost, Long::sum);
        }

        List<Long> of(final String node) {
            return heard.getOrDefault(NodeId.of(node), List.of()).stream()
                    .map(Message::value)
                    .toList();
        }

        long missedOf(final String node) {
            return missed.getOrDefault(NodeId.of(node), 0L);
        }
    }

    private static VirtualCluster cluster(final int nodes, final double loss) {
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(nodes)
                .seed(5)
                .link(LinkModel.lan().withLoss(loss))
                .start();
        cluster.await("all agree", cluster.views()::allHoldTheSame, Duration.ofMinutes(1));
        cluster.run(Duration.ofSeconds(5));
        return cluster;
    }

    private static Ear listen(final VirtualCluster cluster, final String node) {
        final Ear ear = new Ear();
        cluster.node(node).messenger().subscribe(TOPIC, ear);
        return ear;
    }

    private static List<Ear> listenAll(final VirtualCluster cluster) {
        return cluster.nodes().stream()
                .map(node -> listen(cluster, node.id().value()))
                .toList();
    }

    private static List<Long> upTo(final long last) {
        final List<Long> all = new ArrayList<>();
        for (long i = 1; i <= last; i++) {
            all.add(i);
        }
        return all;
    }

    /** Also to the publisher itself. */
    @ParameterizedTest(name = "loss {0}")
    @ValueSource(doubles = {0, 0.2})
    @Tag("long")
    void shouldBeHeardByAllInOrderAndOnceM1M2(final double loss) {
        final VirtualCluster cluster = cluster(12, loss);
        final List<Ear> ears = listenAll(cluster);
        for (long i = 1; i <= 200; i++) {
            cluster.node("n3").messenger().publish(TOPIC, i);
            cluster.run(Duration.ofMillis(50));
        }
        cluster.run(Duration.ofSeconds(5));
        for (final Ear ear : ears) {
            assertEquals(upTo(200), ear.of("n3"));
            assertEquals(0, ear.missedOf("n3"));
        }
    }

    @Test
    void shouldTellOnlyWhenWhatWasWrittenBeforeCanBeReadM3() {
        final VirtualCluster cluster = cluster(8, 0.2);
        final int[] heard = new int[1];
        for (final var node : cluster.nodes()) {
            node.messenger().subscribe(TOPIC, message -> {
                final Optional<Long> value = node.store().value(message.from(), KEY);
                assertTrue(value.orElseThrow() >= message.value(), "not there yet");
                heard[0]++;
            });
        }
        for (long i = 1; i <= 50; i++) {
            final long value = i;
            cluster.node("n1").store().updateSelf(batch -> batch.put(KEY, value).publish(TOPIC, value));
            cluster.run(Duration.ofMillis(100));
        }
        cluster.run(Duration.ofSeconds(3));
        assertEquals(8 * 50, heard[0]);
    }

    /** In the order of publishing, which several listeners would not know. */
    @Test
    void shouldTellOfAllTopicsToWhoWantsAll() {
        final VirtualCluster cluster = cluster(4, 0.2);
        final List<String> heard = new ArrayList<>();
        final List<NodeId> missed = new ArrayList<>();
        cluster.node("n0").messenger().subscribeToAll(new MessageListener<>() {
            @Override
            public void onMessage(final Message<byte[]> message) {
                heard.add(message.number() + " " + message.topic() + " " + new String(message.value(), UTF_8));
            }

            @Override
            public void onMissed(final NodeId from, final long atMost) {
                missed.add(from);
            }
        });
        final Messenger publisher = cluster.node("n3").messenger();
        publisher.publish(Topic.utf8("ö"), "first");
        publisher.publish(Topic.bytes("b"), new byte[0]);
        publisher.publish(Topic.utf8("ö"), "third");
        cluster.run(Duration.ofSeconds(3));
        assertEquals(List.of("1 ö first", "2 b ", "3 ö third"), heard);
        assertEquals(List.of(), missed);
    }

    @Test
    void shouldNotTellANewcomerWhatWasBeforeM4() {
        final VirtualCluster cluster = cluster(6, 0);
        for (long i = 1; i <= 5; i++) {
            cluster.node("n1").messenger().publish(TOPIC, i);
        }
        cluster.run(Duration.ofSeconds(1));
        cluster.add("n6");
        final Ear newcomer = listen(cluster, "n6");
        final Ear curious = new Ear();
        cluster.node("n6").messenger().subscribeWithEarlier(TOPIC, curious);
        cluster.run(Duration.ofSeconds(5));
        cluster.node("n1").messenger().publish(TOPIC, 6L);
        cluster.run(Duration.ofSeconds(1));
        assertEquals(List.of(6L), newcomer.of("n1"));
        assertEquals(upTo(6), curious.of("n1"));
        final List<Message<Long>> all = curious.heard.get(NodeId.of("n1"));
        assertTrue(all.get(4).isEarlier());
        assertFalse(all.get(5).isEarlier());
    }

    /** A process that starts later is heard from its first event on, and its replacement, too. */
    @Test
    void shouldHearANewProcessFromItsFirstEventOn() {
        final VirtualCluster cluster = cluster(5, 0);
        final Ear ear = listen(cluster, "n0");
        cluster.add("n5");
        cluster.node("n5").messenger().publish(TOPIC, 1L);
        cluster.run(Duration.ofSeconds(3));
        assertEquals(List.of(1L), ear.of("n5"));
        cluster.crash("n5");
        cluster.run(Duration.ofSeconds(10));
        cluster.restart("n5");
        cluster.node("n5").messenger().publish(TOPIC, 1L);
        cluster.run(Duration.ofSeconds(3));
        assertEquals(List.of(1L, 1L), ear.of("n5"));
        assertTrue(ear.missed.containsKey(NodeId.of("n5")), "nobody can tell what of the last process was missed");
    }

    @Test
    void shouldNeitherLoseNorRepeatWhatWasPublishedWhileApartM5() {
        final VirtualCluster cluster = cluster(6, 0);
        final Ear ear = listen(cluster, "n0");
        cluster.node("n5").messenger().publish(TOPIC, 1L);
        cluster.run(Duration.ofSeconds(1));
        cluster.partition("n0", "n1", "n2");
        for (long i = 2; i <= 20; i++) {
            cluster.node("n5").messenger().publish(TOPIC, i);
            cluster.run(Duration.ofSeconds(1));
        }
        assertEquals(List.of(1L), ear.of("n5"));
        cluster.heal();
        cluster.run(Duration.ofSeconds(20));
        assertEquals(upTo(20), ear.of("n5"));
        assertEquals(0, ear.missedOf("n5"));
    }

    /** The gap is told exactly, also when all is cleaned up meanwhile. */
    @ParameterizedTest(name = "{0} s later")
    @ValueSource(ints = {1, 90})
    @Tag("long")
    void shouldTellHowManyWereMissedM2(final int seconds) {
        final VirtualCluster cluster = cluster(6, 0);
        final Ear ear = listen(cluster, "n0");
        cluster.node("n5").messenger().publish(TOPIC, 1L);
        cluster.run(Duration.ofSeconds(1));
        cluster.partition("n0");
        for (long i = 2; i <= 150; i++) {
            cluster.node("n5").messenger().publish(TOPIC, i);
            cluster.run(Duration.ofMillis(100));
        }
        cluster.run(Duration.ofSeconds(seconds));
        cluster.heal();
        cluster.run(Duration.ofSeconds(20));
        assertEquals(150, ear.of("n5").size() + ear.missedOf("n5"));
        assertEquals(seconds == 1 ? 65 : 1, ear.of("n5").size());
    }

    /** Once one living member has it, all get it. */
    @Test
    @Tag("long")
    void shouldOutliveItsPublisherM6() {
        for (int seed = 0; seed < 20; seed++) {
            final VirtualCluster cluster = cluster(6, 0.3);
            final List<Ear> ears = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                ears.add(listen(cluster, "n" + i));
            }
            cluster.run(Duration.ofMillis(37L * seed));
            cluster.node("n5").messenger().publish(TOPIC, 1L);
            cluster.run(Duration.ofNanos(100_000L * seed));
            cluster.crash("n5");
            cluster.run(Duration.ofSeconds(10));
            assertEquals(1, ears.stream().map(ear -> ear.of("n5")).distinct().count(), "all or nobody, seed " + seed);
        }
    }

    /** The last events of a series wait for their batch, and members hand on nothing of a node that has said good-bye. */
    @Test
    void shouldSendTheEndOfASeriesBeforeTheGoodbye() {
        final VirtualCluster cluster = cluster(20, 0);
        final List<Ear> ears = listenAll(cluster);
        for (long i = 1; i <= 55; i++) {
            cluster.run(Duration.ofMillis(1));
            cluster.node("n0").messenger().publish(TOPIC, i);
        }
        cluster.leave("n0");
        cluster.run(Duration.ofMillis(10));
        for (final Ear ear : ears.subList(1, ears.size())) {
            assertEquals(upTo(55), ear.of("n0"));
        }
    }

    /** A place is free as soon as all have the event, the dead not counted. */
    @ParameterizedTest(name = "{0} frozen")
    @ValueSource(ints = {0, 1})
    @Tag("long")
    void shouldPublishAsFastAsMembersGetIt(final int frozen) {
        final VirtualCluster cluster = cluster(5, 0);
        final Ear ear = listen(cluster, "n1");
        long published = 0;
        if (frozen > 0) {
            cluster.pause("n4");
        }
        for (int i = 0; i < 1_000; i++) {
            try {
                cluster.node("n0").messenger().publish(TOPIC, published + 1);
                published++;
            } catch (final BackPressureException e) {
                assertEquals(1, frozen, "refused after " + published);
            }
            cluster.run(Duration.ofMillis(10));
        }
        cluster.run(Duration.ofSeconds(1));
        assertEquals(upTo(published), ear.of("n0"));
        assertTrue(published > 600, "published " + published + " in 10 s, of which one member was there for 3");
    }

    /** Each burst needs all 64 places. */
    @ParameterizedTest(name = "{0} before")
    @ValueSource(ints = {1, 32, 64})
    void shouldFreeEveryPlaceAsSoonAsAllHaveItsEvent(final int before) {
        final VirtualCluster cluster = cluster(5, 0);
        final List<Ear> ears = listenAll(cluster);
        long published = 0;
        for (final int burst : List.of(before, 64)) {
            for (int i = 0; i < burst; i++) {
                cluster.node("n0").messenger().publish(TOPIC, ++published);
            }
            final long last = published;
            final Duration took = cluster.await(
                    "all have them",
                    () -> ears.stream().allMatch(ear -> ear.of("n0").size() == last),
                    Duration.ofSeconds(2));
            // Members are asked after 10 ms, and again with pauses that double.
            cluster.run(took.plusMillis(20));
        }
        assertEquals(upTo(before + 64), ears.get(1).of("n0"));
    }

    /** The first event is asked for alone. The pause after that, 0.4 s with 40 members, must not hold for the others. */
    @Test
    @Tag("long")
    void shouldFreeThePlacesOfEventsThatCameWhileMembersWereAsked() {
        final VirtualCluster cluster = cluster(41, 0);
        final Messenger publisher = cluster.node("n0").messenger();
        final Ear ear = listen(cluster, "n1");
        for (long i = 1; i <= 128; i++) {
            publisher.publish(TOPIC, i);
            cluster.run(i == 64 ? Duration.ofMillis(100) : Duration.ofNanos(100_000));
        }
        cluster.run(Duration.ofSeconds(2));
        assertEquals(upTo(128), ear.of("n0"));
        assertEquals(0, cluster.node("n0").node().counters().value(NodeCounter.QUESTIONS_REPEATED));
    }

    /** For longer than the saved budget lasts. A publisher that is refused fails the test. */
    @Test
    @Tag("long")
    void shouldCarryAThousandEventsASecondToTwentyMembers() {
        final int events = 3_000;
        for (final long seed : Seeds.dear(3)) {
            final VirtualCluster cluster = Clusters.settled(
                    VirtualCluster.builder().nodes(20).seed(seed).keepsEvents(false));
            final List<Ear> ears = listenAll(cluster);
            for (long i = 1; i <= events; i++) {
                cluster.node("n0").messenger().publish(TOPIC, i);
                cluster.run(Duration.ofMillis(1));
            }
            cluster.run(Duration.ofMillis(30));
            for (final Ear ear : ears) {
                assertEquals(upTo(events), ear.of("n0"), "seed " + seed);
            }
        }
    }

    @Test
    void shouldRefuseMoreThanMembersCanBeToldOf() {
        final VirtualCluster cluster = cluster(3, 0);
        final Ear ear = listen(cluster, "n1");
        long published = 0;
        Duration wait = Duration.ZERO;
        while (wait.isZero()) {
            try {
                cluster.node("n0").messenger().publish(TOPIC, published + 1);
                published++;
            } catch (final BackPressureException e) {
                wait = e.retryAfter();
            }
        }
        assertEquals(64, published);
        cluster.run(wait);
        cluster.node("n0").messenger().publish(TOPIC, 65L);
        cluster.run(Duration.ofSeconds(2));
        assertEquals(upTo(65), ear.of("n0"));
    }
}
