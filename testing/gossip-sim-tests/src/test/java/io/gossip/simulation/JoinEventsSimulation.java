package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Generation;
import io.gossip.GossipEvent;
import io.gossip.JoinResult;
import io.gossip.MembershipMode;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.Retention;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node receives the events from its join on, and none from before. */
class JoinEventsSimulation extends JoinEventsFixture {
    @ParameterizedTest
    @CsvSource({"1, 1, 0", "4, 1, 0", "4, 40, 0", "12, 5, 0.05"})
    @Tag("long")
    void shouldDeliverWhatEachMemberPublishesAsSoonAsItSeesTheJoiner(
            final int size, final int oneWayMs, final double loss) {
        for (final long seed : Seeds.few(5)) {
            start(size, LinkModel.fixed(Duration.ofMillis(oneWayMs)).withLoss(loss), seed);
            for (final VirtualNode member : cluster.nodes()) {
                member.messenger().publish(TOPIC, "before");
                member.gossiper().subscribe(event -> {
                    if (event instanceof GossipEvent.MemberJoined
                            && event.node().equals(NodeId.of("joiner"))) {
                        member.messenger().publish(TOPIC, "after");
                    }
                });
            }
            final Log log = subscribe(cluster.add("joiner"));

            cluster.run(LIMIT);

            assertEquals(IntStream.range(0, size).mapToObj(i -> "after").toList(), log.lines, "seed=" + seed);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 40})
    void shouldDeliverWhatAMemberPublishesBeforeItHasHeardOfTheJoiner(final int oneWayMs) {
        start(4, LinkModel.fixed(Duration.ofMillis(oneWayMs)), 1);
        publish("n3", "before");
        final Log log = subscribe(cluster.add("joiner"));
        cluster.await("the join", () -> seesUp("joiner", "n0"), LIMIT);
        assertFalse(seesUp("n3", "joiner"));

        publish("n3", "after");
        cluster.run(LIMIT);

        assertEquals(List.of("after"), log.lines);
    }

    @Test
    void shouldDeliverWhatFollowsTheJoinWhenTheRequestToThePublisherIsDelayed() {
        start(3, LinkModel.fixed(Duration.ofMillis(1)), 1);
        publish("n2", "before");
        cluster.run(Duration.ofSeconds(2));
        final Log log = subscribe(cluster.add("joiner"));
        cluster.await("the join", () -> seesUp("joiner", "n0"), LIMIT);
        assertFalse(seesUp("n2", "joiner"));
        publish("n2", "after");
        cluster.run(Duration.ofNanos(100_000));

        cluster.pause("n2");
        cluster.run(Duration.ofMillis(200));
        cluster.resume("n2");
        cluster.run(LIMIT);

        assertEquals(List.of("after"), log.lines);
    }

    @Test
    void shouldDeliverWhatTheFirstPeerOfALoneNodePublishesAfterItsJoin() {
        start(1, LinkModel.lan(), 1);
        final Log log = subscribe(cluster.node("n0"));
        cluster.add("joiner");
        publish("joiner", "before");
        cluster.await("the join", () -> seesUp("joiner", "n0"), LIMIT);

        publish("joiner", "after");
        cluster.run(LIMIT);

        assertEquals(List.of("after"), log.lines);
    }

    @Test
    void shouldDeliverToARestartedMemberThatWasNeverSeenDown() {
        start(3, LinkModel.lan(), 1);
        publish("n1", "before");
        cluster.run(Duration.ofSeconds(1));
        cluster.crash("n2");
        cluster.restart("n2");
        final Log log = subscribe(cluster.node("n2"));
        cluster.await("the join", () -> seesUp("n2", "n0"), LIMIT);

        publish("n1", "after");
        cluster.run(LIMIT);

        assertEquals(List.of("after"), log.lines);
    }

    @Test
    void shouldMarkOnlyTheEventsFromBeforeTheJoinAsEarlier() {
        start(1, LinkModel.lan(), 1);
        publish("n0", "before");
        final Log log = new Log();
        cluster.add("joiner").messenger().subscribeWithEarlier(TOPIC, log);
        cluster.await("the join", () -> seesUp("n0", "joiner"), LIMIT);

        publish("n0", "after");
        cluster.run(LIMIT);

        assertEquals(List.of("earlier before", "after"), log.lines);
    }

    /** The joiner's first copy of the publisher's record is stale, so the event is still spreading. */
    @Test
    void shouldDeliverAnEventOnceWhenItHasNotReachedTheSeedAtTheJoin() {
        start(3, LinkModel.lan(), 1);
        cluster.block("n2");
        publish("n2", "spreading");
        cluster.run(Duration.ofMillis(200));
        final Log log = subscribe(cluster.add("joiner"));
        cluster.run(Duration.ofMillis(200));

        cluster.unblock("n2");
        cluster.run(LIMIT);

        assertEquals(List.of("spreading"), log.lines);
    }

    @Test
    void shouldReportMissedEventsWhenThePublisherCannotBeAsked() {
        start(3, LinkModel.lan(), 1);
        publish("n2", "before");
        cluster.run(Duration.ofSeconds(1));
        cluster.pause("n2");
        final Log log = subscribe(cluster.add("joiner"));

        cluster.run(LIMIT);

        assertEquals(List.of("missed 1"), log.lines);
    }

    /** Lets a node join while n2, which has published an event, is cut off and considered failed. */
    private Log joinWhileThePublisherIsCutOff() {
        start(3, LinkModel.lan(), 1);
        publish("n2", "skipped");
        cluster.run(Duration.ofSeconds(1));
        cluster.interfaceDown("n2");
        cluster.await("the failure", () -> !seesUp("n0", "n2") && !seesUp("n1", "n2"), LIMIT);
        final Log log = subscribe(cluster.add("joiner"));
        cluster.run(Duration.ofSeconds(1));
        assertEquals(List.of(), log.lines);
        return log;
    }

    @Test
    void shouldReportSkippedEventsFirstWhenTheNextOneArrivesBeforeItsPublisherIsUpAgain() {
        final Log log = joinWhileThePublisherIsCutOff();
        publish("n2", "next");
        // The joiner needs longer to validate the publisher's address than the others to pass on its record.
        cluster.link("joiner", "n2", LinkModel.fixed(Duration.ofSeconds(1)));
        cluster.link("joiner", "n0", LinkModel.fixed(Duration.ofMillis(40)));
        cluster.link("joiner", "n1", LinkModel.fixed(Duration.ofMillis(40)));

        cluster.interfaceUp("n2");
        cluster.await("the event", () -> log.lines.contains("next"), LIMIT);
        assertFalse(seesUp("joiner", "n2"));
        cluster.run(LIMIT);

        assertEquals(List.of("missed 1", "next"), log.lines);
    }

    @Test
    void shouldReportSkippedEventsWhenTheirPublisherReturnsInANewGeneration() {
        final Log log = joinWhileThePublisherIsCutOff();
        final Generation first = cluster.node("n2").node().generation();
        assertTrue(cluster.node("n0").gossiper().forget(NodeId.of("n2")));
        cluster.run(Duration.ofSeconds(1));

        cluster.interfaceUp("n2");
        cluster.run(LIMIT);

        assertNotEquals(first, cluster.node("n2").node().generation());
        assertEquals(List.of("missed 1"), log.lines);
    }

    @Test
    void shouldReportSkippedEventsWhenTheirPublisherReturnsAfterItsRemoval() {
        usualRetention = new Retention(LIMIT, Duration.ofMinutes(5), LIMIT);
        final Log log = joinWhileThePublisherIsCutOff();
        cluster.run(LIMIT);

        cluster.interfaceUp("n2");
        cluster.run(Duration.ofSeconds(40));

        assertTrue(seesUp("joiner", "n2"));
        assertEquals(List.of("missed 1"), log.lines);
    }

    @Test
    void shouldReportOnlyTheRestartWhenThePublisherOfSkippedEventsHadCrashed() {
        final Log log = joinWhileThePublisherIsCutOff();
        cluster.crash("n2");

        cluster.interfaceUp("n2");
        cluster.restart("n2");
        cluster.run(LIMIT);
        publish("n2", "next");
        cluster.run(LIMIT);

        assertEquals(List.of("missed 0", "next"), log.lines);
    }

    @Test
    void shouldReportTheEventsThatWereClearedBeforeTheFirstRecordArrived() {
        start(1, LinkModel.fixed(Duration.ofMillis(5)), 1);
        final Log log = subscribe(cluster.add("joiner"));
        cluster.await("the join", () -> seesUp("joiner", "n0"), LIMIT);
        cluster.partition("joiner");
        publish("n0", "after");
        cluster.run(Duration.ofSeconds(70));

        cluster.heal();
        cluster.run(Duration.ofMinutes(1));

        assertEquals(List.of("missed 1"), log.lines);
    }

    /** Lets n0 publish as soon as it sees a joiner, and cuts that joiner off before it has received a record. */
    private Log cutOffJoinerBeforeItsFirstRecord() {
        // After a short isolation n0 discards its member table, whereas the joiner keeps n0.
        final Iterator<Retention> retentions = List.of(new Retention(LIMIT, LIMIT, LIMIT), Retention.defaults())
                .iterator();
        cluster = VirtualCluster.builder()
                .nodes(1)
                .link(LinkModel.fixed(Duration.ofMillis(5)))
                .checkInterval(Duration.ofNanos(100_000))
                .membershipMode(MembershipMode.OPEN)
                .configure(config -> config.retention(retentions.next()))
                .start();
        publish("n0", "before");
        cluster.run(Duration.ofSeconds(1));
        final Log log = subscribe(cluster.add("joiner"));
        cluster.await("the request", () -> seesUp("n0", "joiner"), LIMIT);
        publish("n0", "after");
        cluster.await("the join", () -> seesUp("joiner", "n0"), LIMIT);
        cluster.partition("joiner");
        cluster.pause("joiner");
        return log;
    }

    private boolean lists(final String observer, final String id) {
        return cluster.node(observer).store().view().members().containsKey(NodeId.of(id));
    }

    private void reconnectJoiner() {
        cluster.heal();
        cluster.resume("joiner");
        cluster.run(LIMIT);
        publish("n0", "last");
        cluster.run(LIMIT);
    }

    @Test
    void shouldDeliverWhatFollowsTheJoinWhenThePublisherHasRemovedTheJoinerMeanwhile() {
        final Log log = cutOffJoinerBeforeItsFirstRecord();
        final Generation first = cluster.node("joiner").node().generation();
        cluster.await("the removal", () -> !lists("n0", "joiner"), Duration.ofSeconds(40));

        reconnectJoiner();

        assertEquals(first, cluster.node("joiner").node().generation());
        assertEquals(List.of("after", "last"), log.lines);
    }

    @Test
    void shouldReportMissedEventsWhenTheJoinerHasTakenANewGenerationMeanwhile() {
        final Log log = cutOffJoinerBeforeItsFirstRecord();
        final Generation first = cluster.node("joiner").node().generation();
        cluster.await("the failure", () -> !seesUp("n0", "joiner"), Duration.ofSeconds(40));
        assertTrue(cluster.node("n0").gossiper().forget(NodeId.of("joiner")));

        reconnectJoiner();

        assertNotEquals(first, cluster.node("joiner").node().generation());
        assertEquals(List.of("missed 2", "last"), log.lines);
    }

    private Log joinAndRemoveThePublisherBeforeItAnswers() {
        final Retention retention = new Retention(Duration.ofMillis(200), Duration.ofMinutes(5), LIMIT);
        cluster = VirtualCluster.builder()
                .nodes(3)
                .seedNodes(1)
                .membershipMode(MembershipMode.OPEN)
                .configure(config -> config.retention(retention))
                .start();
        cluster.run(LIMIT);
        publish("n2", "before");
        cluster.run(Duration.ofSeconds(1));
        cluster.pause("n2");
        cluster.await(
                "the suspicion",
                () -> cluster.node("n0")
                        .store()
                        .view()
                        .members()
                        .get(NodeId.of("n2"))
                        .suspected(),
                LIMIT);
        // The suspicion ends in a removal before the joiner stops waiting for the answer.
        cluster.run(Duration.ofSeconds(1));
        final Log log = subscribe(cluster.add("joiner"));
        cluster.await("the join", () -> seesUp("joiner", "n2"), LIMIT);
        cluster.await("the removal", () -> !lists("joiner", "n2"), LIMIT);
        cluster.run(LIMIT);
        assertEquals(List.of(), log.lines);
        return log;
    }

    /** The publisher has forgotten the times of the events around the join. */
    @Test
    void shouldDeliverTheRetainedEventsWhenARemovedPublisherReturnsAfterVeryMany() {
        final Log log = joinAndRemoveThePublisherBeforeItAnswers();
        cluster.interfaceDown("n2");
        cluster.resume("n2");
        cluster.run(LIMIT);
        for (int i = 1; i <= 1_100; i++) {
            publish("n2", "event " + i);
            cluster.run(Duration.ofMillis(100));
        }

        cluster.interfaceUp("n2");
        cluster.run(Duration.ofMinutes(1));

        assertEquals("event 1100", log.lines.getLast());
    }

    @Test
    void shouldDeliverOnlyWhatFollowsTheJoinWhenThePublisherIsRemovedBeforeItAnswersAndReturns() {
        final Log log = joinAndRemoveThePublisherBeforeItAnswers();

        cluster.resume("n2");
        publish("n2", "after");
        cluster.run(LIMIT);

        assertEquals(List.of("after"), log.lines);
    }

    @Test
    void shouldReportTheEventsThatWereOverwrittenBeforeTheFirstRecordArrived() {
        start(2, LinkModel.lan(), 1);
        final Log log = subscribe(cluster.node("n1"));
        cluster.pause("n1");
        cluster.add("joiner");
        for (int i = 1; i <= 70; i++) {
            cluster.run(Duration.ofMillis(100));
            publish("joiner", "event " + i);
        }

        cluster.resume("n1");
        cluster.run(LIMIT);

        assertEquals(List.of("missed 6", "event 7"), log.lines.subList(0, 2));
        assertEquals(65, log.lines.size());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 40})
    void shouldDeliverTheEventsOfAJobToMembersThatHaveJustStarted(final int oneWayMs) {
        start(1, LinkModel.fixed(Duration.ofMillis(oneWayMs)), 1);
        final List<Log> logs =
                List.of(subscribe(cluster.node("n0")), subscribe(cluster.add("a")), subscribe(cluster.add("b")));
        cluster.await("the joins", () -> seesUp("a", "n0") && seesUp("b", "n0"), LIMIT);
        cluster.add("job");
        cluster.await("the job's join", () -> seesUp("job", "n0"), LIMIT);
        final List<String> events =
                IntStream.range(0, 30).mapToObj(i -> "event " + i).toList();
        events.forEach(event -> publish("job", event));

        assertTrue(cluster.node("job").gossiper().stop());

        logs.forEach(log -> assertEquals(events, log.lines));
    }

    @Test
    void shouldNotReportAnAnswerOfASeedThatIsOnlyListedByAnother() {
        start(3, LinkModel.lan(), 1);
        final NodeAddress live = cluster.node("n0").address();
        final NodeAddress frozen = cluster.node("n1").address();
        cluster.pause("n1");

        final CompletableFuture<JoinResult> result =
                cluster.add("joiner").gossiper().joinAsync(List.of(live, frozen));
        cluster.await("the result", result::isDone, Duration.ofMillis(1_100));

        assertEquals(Set.of(live), result.join().contacted());
        assertEquals(Set.of(frozen), result.join().retrying());
    }
}
