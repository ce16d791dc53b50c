package io.gossip.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.BackPressureException;
import io.gossip.NodeCounter;
import io.gossip.Topic;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.Bandwidth;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three local members publish 50 events a second each. One has a link so narrow that packets wait for hundreds of milliseconds. */
@Tag("long")
class NarrowPublisherSimulation {
    private static final Topic<byte[]> TOPIC = Topic.bytes("t");
    private static final int SECONDS = 12;

    /** Every repetition of a request for acknowledgements also takes a relay. */
    @Test
    void shouldWaitForTheRoundTripBeforeAskingForAcknowledgementsAgain() {
        final long[] seeds = Seeds.few(6);
        long relayed = 0;
        for (final long seed : seeds) {
            relayed += countRelayedLetters(seed);
        }

        final long perSecond = relayed / seeds.length / SECONDS;
        // Halfway between the mean of many seeds, 40, and the 67 of a node that repeats after 5 ms.
        assertTrue(perSecond <= 53, "perSecond=" + perSecond);
    }

    private static long countRelayedLetters(final long seed) {
        final VirtualCluster cluster =
                RequestLoad.start(VirtualCluster.builder().nodes(3).seed(seed));
        cluster.bandwidth("n0", Bandwidth.ofKilobits(365));
        cluster.run(ofSeconds(8));
        final int[] published = new int[3];
        for (int millis = 0; millis < SECONDS * 1_000; millis += 2) {
            for (int i = 0; i < published.length; i++) {
                while (published[i] <= millis / 20 && tryPublish(cluster.node("n" + i))) {
                    published[i]++;
                }
            }
            cluster.run(ofMillis(2));
        }
        return cluster.nodes().stream()
                .mapToLong(node -> node.node().counters().value(NodeCounter.MESSAGES_FORWARDED))
                .sum();
    }

    private static boolean tryPublish(final VirtualNode node) {
        try {
            node.messenger().publish(TOPIC, new byte[20]);
            return true;
        } catch (final BackPressureException e) {
            return false;
        }
    }
}
