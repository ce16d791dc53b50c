package io.gossip.simulation;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.StoreKey;
import io.gossip.hostile.HeldObjects;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.Traffic;
import io.gossip.spi.Lane;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A week with the default retention, in which a pod is replaced every 20 minutes, by a leave and a crash in turn. No pod lives for an
 * hour. One further node runs throughout, and so accumulates whatever does not expire. Without {@code -Dfull}, it ends after four days.
 */
@Tag("long")
class WeekSimulation {
    private static final StoreKey<byte[]> STATE = StoreKey.bytes("state");
    private static final int REPLACEMENTS_PER_DAY = 72;

    /** Allows for pooled objects. One object that leaks with each crash would add 36 a day. */
    private static final int SPARE_OBJECTS = 20;

    private final VirtualCluster cluster = VirtualCluster.builder()
            .nodes(3)
            .seed(1)
            .keepsEvents(false)
            .expectedMembers(3)
            .forgetFailedAfter(ofMinutes(5))
            .start();
    private int newest = 2;

    private record Day(Traffic traffic, List<Integer> listed, Map<String, Integer> objects) {}

    @Test
    void shouldEndAsLargeAndAsQuietAsOnTheSecondDay() {
        cluster.run(ofMinutes(1));
        runDay();
        final Day second = runDay();
        Day last = second;
        for (int day = 3; day <= Seeds.usualOrFull(4, 7); day++) {
            last = runDay();
        }

        assertEquals(second.listed(), last.listed());
        final String traffic = second.traffic() + " became " + last.traffic();
        assertTrue(last.traffic().packetsSent() <= 1.02 * second.traffic().packetsSent(), traffic);
        assertTrue(last.traffic().bytesSent() <= 1.02 * second.traffic().bytesSent(), traffic);
        final Map<String, Integer> growth = new TreeMap<>(last.objects());
        growth.replaceAll((type, count) -> count - second.objects().getOrDefault(type, 0));
        growth.values().removeIf(count -> count <= SPARE_OBJECTS);
        assertEquals(Map.of(), growth);
    }

    private Day runDay() {
        final Traffic before = traffic();
        for (int i = 0; i < REPLACEMENTS_PER_DAY; i++) {
            replacePod();
        }
        return new Day(
                traffic().minus(before),
                List.of(listedBy(0), listedBy(newest)),
                HeldObjects.of(cluster.node("n0").node(), WeekSimulation::mustNotGrow));
    }

    /** The search for failed members and the cache of ids have bounds instead of timeouts. The simulator leads to other nodes. */
    private static boolean mustNotGrow(final Class<?> type) {
        final String name = type.getName();
        return !name.startsWith("io.gossip.sim.") && !name.endsWith(".Contacts") && !name.endsWith(".NodeIdCache");
    }

    private void replacePod() {
        if (newest % 2 == 0) {
            cluster.leave("n" + (newest - 1));
        } else {
            cluster.crash("n" + (newest - 1));
        }
        cluster.run(ofSeconds(20));
        final String id = "n" + ++newest;
        final VirtualNode pod = cluster.add(id);
        cluster.write(id, STATE, new byte[10_000]);
        cluster.run(ofSeconds(2));
        assertEquals("Ready.", pod.gossiper().health().summary(), id);
        cluster.run(ofMinutes(20).minusSeconds(22));
    }

    private int listedBy(final int n) {
        return cluster.node("n" + n).store().view().members().size();
    }

    private Traffic traffic() {
        return cluster.totalTraffic(Lane.BEST_EFFORT).plus(cluster.totalTraffic(Lane.RELIABLE));
    }
}
