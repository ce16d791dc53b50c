package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.Messenger;
import io.gossip.NodeId;
import io.gossip.Question;
import io.gossip.Topic;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.Bandwidth;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Pins the traces of requests, one-way messages, events and leases under faults, so that every JVM must give the same results. */
class MessageTraceHashSimulation {
    @Test
    void shouldGiveThePinnedTraceOfEachFault() {
        assertEquals("db74eb7ef38c97dc", hashOf(0, 6));
    }

    @Test
    @Tag("long")
    @Tag("platform")
    void shouldGiveThePinnedTracesOfManySeeds() {
        assertEquals("1dacd649c9c363b0", hashOf(6, 36));
    }

    private static String hashOf(final int firstSeed, final int endSeedExclusive) {
        long hash = 0;
        for (int seed = firstSeed; seed < endSeedExclusive; seed++) {
            hash = 31 * hash + run(seed);
        }
        return "%016x".formatted(hash);
    }

    private static long run(final int seed) {
        final LeaseCluster lab = new LeaseCluster(4, Seeds.pinned(seed));
        final VirtualCluster cluster = lab.cluster;
        final Random random = new Random(seed);
        final int[] lengths = {10, 1_000, 1_000, 4_000};
        final LinkModel link = random.nextInt(3) == 0 ? LinkModel.wan() : LinkModel.lan();
        final RequestLoad load =
                new RequestLoad(cluster).serve("n1", lengths[random.nextInt(4)], 15 * random.nextInt(3));
        final Messenger client = cluster.node("n3").messenger();
        lab.acquire(lab.duties("n3").lock("job", LeaseCluster.HOUR));
        cluster.link(link);
        switch (seed % 6) {
            case 0 -> cluster.link(link.withLoss(0.2).withDuplication(0.1));
            case 1 -> cluster.cut("n3", "n1");
            case 2 -> cluster.cutDatagrams("n1", "n3");
            case 3 -> cluster.cutStreams("n3", "n1");
            case 4 -> cluster.bandwidth("n3", Bandwidth.ofKilobits(2_000));
            default -> cluster.bandwidth("n3", Bandwidth.ofKilobits(10_000).withQueue(Duration.ofMillis(10)));
        }
        for (int step = 0; step < 200; step++) {
            for (int i = 0; i < (step == 20 ? 400 : 1); i++) {
                load.ask("n3", "n1", lengths[random.nextInt(4)], 100 << random.nextInt(7));
            }
            if (step % 90 == 0) {
                RequestLoad.publishUntilFull(client);
                client.tell(NodeId.of("n1"), Topic.utf8("note"), "");
                client.askAll(Question.utf8("unknown"), "", Duration.ofSeconds(1))
                        .close();
            } else if (step == 150) {
                cluster.heal();
            }
            cluster.run(Duration.ofMillis(20));
        }
        cluster.leave("n1");
        load.awaitEnd();
        return cluster.traceHash();
    }
}
