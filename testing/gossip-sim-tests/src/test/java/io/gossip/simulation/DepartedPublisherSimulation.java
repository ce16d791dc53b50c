package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node receives the events from its join on, and none from before, also if their publisher leaves or fails around the join. */
class DepartedPublisherSimulation extends JoinEventsFixture {
    @Test
    void shouldReportNothingWhenThePublisherLeftBeforeTheJoin() {
        start(3, LinkModel.lan(), 1);
        publish("n2", "before");
        assertTrue(cluster.node("n2").gossiper().stop());
        final Log log = subscribe(cluster.add("joiner"));

        cluster.run(LIMIT);

        assertEquals(List.of(), log.lines);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 50, 100})
    void shouldReportNothingWhenAMemberThatNeverPublishedLeavesDuringTheJoinAndRestarts(final int delayMs) {
        start(3, LinkModel.fixed(Duration.ofMillis(40)), 1);
        final Log log = subscribe(cluster.add("joiner"));
        cluster.run(Duration.ofMillis(delayMs));
        assertTrue(cluster.node("n2").gossiper().stop());
        cluster.run(LIMIT);

        cluster.restart("n2");
        cluster.run(LIMIT);

        assertEquals(List.of(), log.lines);
    }

    /** The members find their only seed one by one, so it can have the same present members as they before it gets a table. */
    @Test
    @Tag("long")
    void shouldDeliverNoEarlierEventsWhenTheirPublisherHasLeftJustBeforeTheOnlySeedRestarts() {
        for (final long seed : Seeds.few(3)) {
            for (int delayMs = 0; delayMs <= 800; delayMs += 100) {
                start(4, LinkModel.fixed(Duration.ofMillis(40)), seed);
                cluster.network().modelTcp();
                publish("n2", "before");
                assertTrue(cluster.node("n0").gossiper().stop());
                cluster.run(Duration.ofSeconds(2));
                assertTrue(cluster.node("n2").gossiper().stop());
                cluster.run(Duration.ofMillis(delayMs));

                cluster.restart("n0");
                final Log log = subscribe(cluster.node("n0"));
                cluster.run(LIMIT);

                assertFalse(log.lines.contains("before"), "seed=" + seed + " delayMs=" + delayMs);
            }
        }
    }

    /** The gossip about the leave reaches the joiner before the reply to its join, and the record before the table. */
    @Test
    @Tag("long")
    void shouldDeliverNoEarlierEventsWhenTheirPublisherIsLeavingAsTheJoinBegins() {
        for (final long seed : Seeds.few(8)) {
            start(4, LinkModel.fixed(Duration.ofMillis(5)), seed);
            cluster.network().modelTcp();
            publish("n2", "before");
            cluster.run(Duration.ofSeconds(2));
            final Log log = subscribe(cluster.add("joiner"));
            cluster.run(Duration.ofMillis(12));
            // The seed admits the joiner, but its reply is lost.
            cluster.cut("n0", "joiner");
            cluster.leave("n2");
            cluster.run(Duration.ofMillis(5));

            cluster.mend("n0", "joiner");
            cluster.run(LIMIT);

            assertFalse(log.lines.contains("before"), "seed=" + seed);
        }
    }

    /** The joiner's predecessor is still a member, so it gets outdated gossip about the leave and the new record before its join. */
    @Test
    void shouldDeliverNoEarlierEventsWhenTheRecordOfARestartedPublisherPrecedesTheJoin() {
        for (final long seed : Seeds.few(4)) {
            cluster = VirtualCluster.builder().nodes(4).seedNodes(1).seed(seed).start();
            cluster.run(LIMIT);
            cluster.pause("n2");
            cluster.node("n3").gossiper().stop(Duration.ofMillis(100));
            for (final String peer : List.of("n0", "n1", "n3")) {
                cluster.cut(peer, "n2");
            }
            cluster.restart("n3");
            cluster.run(Duration.ofMillis(100));
            publish("n3", "before");
            cluster.run(Duration.ofMillis(100));
            cluster.crash("n1");
            for (final String peer : List.of("n0", "n2", "n3")) {
                cluster.link("n1", peer, LinkModel.fixed(Duration.ofMillis(400)));
            }
            cluster.restart("n1");
            final Log log = subscribe(cluster.node("n1"));

            cluster.resume("n2");
            cluster.run(Duration.ofMillis(250));
            publish("n3", "during");
            cluster.run(LIMIT);
            publish("n3", "after");
            cluster.run(Duration.ofSeconds(2));

            assertEquals(List.of("after"), log.lines, "seed=" + seed);
        }
    }

    /** With this seed, the joiner learns of the job only from a later table, which shows it as departed. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("long")
    void shouldDeliverTheEventsOfAJobThatComesAndGoesWhileTheJoinerIsPaused(final boolean crashes) {
        for (int pauseAtMs = 200; pauseAtMs <= 400; pauseAtMs += 40) {
            for (final int pauseMs : List.of(500, 1_500, 2_500)) {
                final Log log = runJobBesidePausedJoiner(Seeds.pinned(1), pauseAtMs, pauseMs, crashes);

                assertEquals(List.of("after"), log.lines, "pauseAtMs=" + pauseAtMs + " pauseMs=" + pauseMs);
            }
        }
    }

    /** If the joiner still sees the job up, it may ask it in vain. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("long")
    void shouldNotSkipEventsSilentlyWhenAJobComesAndGoesWhileTheJoinerIsPaused(final boolean crashes) {
        for (final long seed : Seeds.few(10)) {
            for (int pauseAtMs = 200; pauseAtMs <= 280; pauseAtMs += 40) {
                final Log log = runJobBesidePausedJoiner(seed, pauseAtMs, 500, crashes);

                final String text = "seed=" + seed + " pauseAtMs=" + pauseAtMs + " lines=" + log.lines;
                assertTrue(List.of(List.of("after"), List.of("missed 1")).contains(log.lines), text);
            }
        }
    }

    private Log runJobBesidePausedJoiner(
            final long seed, final int pauseAtMs, final int pauseMs, final boolean crashes) {
        start(4, LinkModel.fixed(Duration.ofMillis(40)), seed);
        final Log log = subscribe(cluster.add("joiner"));
        cluster.run(Duration.ofMillis(pauseAtMs));
        cluster.pause("joiner");
        cluster.node("n1").runAfter(Duration.ofMillis(pauseMs), () -> cluster.resume("joiner"));
        cluster.add("job");
        cluster.await("the job's join", () -> seesUp("job", "n0"), LIMIT);
        publish("job", "after");
        cluster.run(Duration.ofMillis(100));
        if (crashes) {
            cluster.crash("job");
        } else {
            cluster.leave("job");
        }
        cluster.run(LIMIT);
        return log;
    }

    /** Lets a node join two seeds. The seed n1 admits it, but its reply is lost. */
    private Log joinWithoutTheReplyOfN1(final long seed, final Runnable atStart) {
        cluster = VirtualCluster.builder()
                .nodes(2)
                .seedNodes(2)
                .seed(seed)
                .link(LinkModel.fixed(Duration.ofMillis(5)))
                .start();
        cluster.run(LIMIT);
        final Log log = subscribe(cluster.add("joiner"));
        atStart.run();
        cluster.run(Duration.ofMillis(12));
        cluster.cut("n1", "joiner");
        cluster.await("the admission", () -> seesUp("n1", "joiner"), LIMIT);
        return log;
    }

    @Test
    void shouldReportMissedEventsWhenTheFirstTableShowsThatTheirPublisherLeftDuringTheJoin() {
        final Log log = joinWithoutTheReplyOfN1(1, () -> cluster.cut("n0", "joiner"));
        publish("n1", "after");
        cluster.node("n1").gossiper().stop(Duration.ofMillis(100));

        cluster.mend("n0", "joiner");
        cluster.run(LIMIT);

        assertEquals(List.of("missed 1"), log.lines);
    }

    /** The table of n0 waits for a connection. It still lists n1 as alive, or as having left less than a millisecond before. */
    @ParameterizedTest
    @ValueSource(ints = {30, 200})
    void shouldNotSkipEventsSilentlyWhenTheLeaveOfTheirPublisherOvertakesTheFirstTable(final int oneWayMs) {
        for (final long seed : Seeds.few(9)) {
            final Log log = joinWithoutTheReplyOfN1(seed, () -> {
                cluster.network().modelTcp();
                cluster.link("n0", "joiner", LinkModel.fixed(Duration.ofMillis(oneWayMs)));
                cluster.link("joiner", "n0", LinkModel.fixed(Duration.ofMillis(oneWayMs)));
            });
            cluster.await("the admission by n0", () -> seesUp("n0", "joiner"), LIMIT);
            cluster.mend("n1", "joiner");
            publish("n1", "after");

            cluster.node("n1").gossiper().stop(Duration.ofMillis(4));
            cluster.run(LIMIT);

            assertTrue(List.of("after", "missed 1").containsAll(log.lines), "seed=" + seed);
            assertEquals(1, log.lines.size(), "seed=" + seed);
        }
    }
}
