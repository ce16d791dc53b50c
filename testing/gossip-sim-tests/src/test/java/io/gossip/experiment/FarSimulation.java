package io.gossip.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Topic;
import io.gossip.sim.experiment.Layout;
import io.gossip.sim.network.Bandwidth;
import io.gossip.simulation.Seeds;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Three regions of ten members, 80 ms apart. */
@Tag("long")
class FarSimulation {
    private static final int NODES = 30;
    private static final Duration TEN_SECONDS = Duration.ofSeconds(10);
    private static final Bandwidth NARROW = Bandwidth.ofKilobits(512);

    private static long[] seeds() {
        return Seeds.dear(3);
    }

    private static FarCluster start(final int roundTripMs, final Bandwidth bandwidth, final long seed) {
        return new FarCluster(NODES, FarCluster.layout(roundTripMs, bandwidth), 0, seed);
    }

    /** Before this was mended, members sent 270 kB/s between regions from then on. */
    @ParameterizedTest
    @MethodSource("seeds")
    void shouldBeQuietAgainSoonAfterALinkWasFull(final long seed) {
        final FarCluster far = start(80, NARROW, seed);
        final double before = far.rateAcross(TEN_SECONDS);
        assertTrue(before < 5_000, "before=" + before);
        far.jam(TEN_SECONDS);
        far.cluster.run(Duration.ofSeconds(20));
        far.forgetAlarms();
        final double after = far.rateAcross(TEN_SECONDS);
        assertTrue(after < 1.2 * before, "before=" + before + " after=" + after);
        assertEquals(0, far.suspicions());

        // What 20 writes a second need fits even half of that.
        far.regions.narrow(Bandwidth.ofKilobits(256));
        final List<Duration> times = far.writeInTurn(20, TEN_SECONDS);
        assertTrue(FarCluster.median(times) < 100, () -> "median=" + FarCluster.median(times));
        assertTrue(FarCluster.longest(times) < 1_000, () -> "longest=" + FarCluster.longest(times));
        assertEquals(0, far.deaths());
    }

    /** Each of the 20 far members is asked once whether it has the event, and answers. */
    @Test
    void shouldAskNoFarMemberForAnEventAgainBeforeItsAnswerCanBeThere() {
        final FarCluster far = start(80, NARROW, 1);
        far.cluster.node(far.ids.get(0)).messenger().publish(Topic.utf8("far"), "event");
        final double bytes = far.rateAcross(Duration.ofSeconds(1));
        assertTrue(bytes < 10_000, "bytes between regions, 4,000 of them as at rest: " + bytes);
    }

    /** These writes need half of the link. Whatever looks for missing ones must leave them that. */
    @ParameterizedTest
    @MethodSource("seeds")
    void shouldNotDelayWritesOnANarrowLinkThatCarriesThem(final long seed) {
        final FarCluster far = start(80, Bandwidth.ofKilobits(256), seed);
        final List<Duration> times = far.writeInTurn(60, TEN_SECONDS);
        assertTrue(FarCluster.median(times) <= 70, () -> "median=" + FarCluster.median(times));
        // A write can wait behind one comparison, which ends within a tick. One comparison per tick would cost seconds.
        assertTrue(FarCluster.longest(times) <= 40 + 200, () -> "longest=" + FarCluster.longest(times));
        assertEquals(0, far.suspicions());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldCrossOnceToEachRegion(final long seed) {
        final FarCluster far = start(80, Bandwidth.UNLIMITED, seed);
        final FarCluster.Writes writes = far.spreadInTurn(20, Duration.ofMillis(200));
        assertTrue(FarCluster.median(writes.times()) <= 48, writes::toString);
        assertTrue(FarCluster.longest(writes.times()) <= 50, writes::toString);
        assertTrue(writes.packets() <= 6, writes::toString);
        for (int round = 0; round < 2; round++) {
            final Duration time = far.spreadPastTheDead(round);
            assertTrue(time.compareTo(Duration.ofMillis(350)) <= 0, () -> "took=" + time);
        }
        final List<Duration> killed = far.detect(far.ids.get(5), true);
        assertTrue(FarCluster.median(killed) <= 450, killed::toString);
        final List<Duration> frozen = far.detect(far.ids.get(16), false);
        assertTrue(FarCluster.longest(frozen) <= 3_500, frozen::toString);
    }

    /** They win over the ids, and no two members hear of them at the same time. */
    @ParameterizedTest
    @MethodSource("seeds")
    void shouldFollowTheZonesThatAreSet(final long seed) {
        final FarCluster far = start(80, Bandwidth.UNLIMITED, seed);
        // Members of all regions in each zone.
        far.say(id -> "zone-" + id.charAt(id.length() - 1) % 3);
        for (int i = 0; i < 20; i++) {
            final Duration time = far.spread(far.ids.get(i));
            assertTrue(time.compareTo(Duration.ofMillis(500)) <= 0, () -> "took=" + time);
        }
        far.cluster.run(Duration.ofSeconds(5));
        final double wrong = far.spreadInTurn(20, Duration.ofMillis(200)).packets();
        assertTrue(wrong > 12, () -> "wrong=" + wrong);

        far.say(id -> "near-" + id.substring(0, 2));
        far.cluster.run(Duration.ofSeconds(5));
        final FarCluster.Writes writes = far.spreadInTurn(20, Duration.ofMillis(200));
        assertTrue(FarCluster.median(writes.times()) <= 48, writes::toString);
        assertTrue(writes.packets() <= 6, writes::toString);
    }

    /** Joining alone filled the link for good, and later for a minute: all looked at those that somebody accused behind it. */
    @ParameterizedTest
    @MethodSource("seeds")
    void shouldBeQuietSoonAfterJoiningOverANarrowLink(final long seed) {
        for (int regions = 2; regions <= 3; regions++) {
            final Layout layout = new Layout(regions, Duration.ofMillis(80), NARROW);
            final FarCluster far = FarCluster.unsettled(NODES, layout, 0, seed);
            far.cluster.run(Duration.ofSeconds(30));
            assertTrue(far.cluster.views().allSeeTheLive(), "regions=" + regions);
            far.forgetAlarms();
            final double rate = far.rateAcross(TEN_SECONDS);
            assertTrue(rate < 5_000, "regions=" + regions + " rate=" + rate);
            assertEquals(0, far.suspicions());
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldSuspectNobodyWherePacketsGetLost(final long seed) {
        final FarCluster far = new FarCluster(NODES, FarCluster.layout(200, Bandwidth.UNLIMITED), 0.03, seed);
        far.cluster.run(Duration.ofMinutes(10));
        assertEquals(0, far.suspicions());
    }

    /** Answers take longer than a probe waits for them in one data centre. */
    @ParameterizedTest
    @MethodSource("seeds")
    void shouldBeAsQuietWhereAnswersTakeLong(final long seed) {
        final FarCluster far = start(400, Bandwidth.UNLIMITED, seed);
        final double rate = far.rateAcross(Duration.ofSeconds(60));
        assertTrue(rate <= 4_500, "rate=" + rate);
        assertEquals(0, far.suspicions());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldSayWhichLinkIsSlow(final long seed) {
        final FarCluster far = start(80, NARROW, seed);
        assertEquals(Set.of(), far.slowLinks("r0/n0"));
        far.jam(Duration.ofSeconds(40));
        assertEquals(Set.of("r2"), far.slowLinks("r0/n0"));
        assertEquals(Set.of("r2"), far.slowLinks("r1/n3"));
        assertEquals(1, far.slowLinks("r2/n7").size());
        far.cluster.run(Duration.ofSeconds(90));
        for (final String id : far.ids) {
            assertEquals(Set.of(), far.slowLinks(id), id);
        }
    }
}
