package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gossip.services.Services;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A caller stops listing the instance of its only peer once that peer's port shows that the process has ended. */
class KilledInstanceSimulation {
    private static final String SERVICE = "billing";

    private static Services join(final VirtualCluster cluster) {
        cluster.run(Duration.ofSeconds(1));
        Services.of(cluster.node("server")).offer(SERVICE, 8080);
        final Services services = Services.of(cluster.add("caller"));
        cluster.await(
                "the instance is listed", () -> !services.instances(SERVICE).isEmpty(), Duration.ofSeconds(15));
        return services;
    }

    /** The latency varies, so in some runs the server's last packet arrives after its port has refused a connection. */
    @Test
    void shouldDropTheInstanceWhenItsLastPacketArrivesLate() {
        for (final long seed : Seeds.few(60)) {
            final VirtualCluster cluster = VirtualCluster.builder()
                    .nodes("server")
                    .seed(seed)
                    .link(LinkModel.lan().withLatency(Duration.ofNanos(50_000), Duration.ofMillis(20)))
                    .checkInterval(Duration.ofMillis(1))
                    .start();
            final Services services = join(cluster);

            cluster.crash("server");
            cluster.run(Duration.ofSeconds(20));

            assertEquals(List.of(), services.instances(SERVICE), "seed=" + seed);
        }
    }

    @Test
    void shouldDropTheInstanceWhenItWasKilledDuringAnOutage() {
        final VirtualCluster cluster =
                VirtualCluster.builder().nodes("server").seed(1).start();
        final Services services = join(cluster);
        cluster.run(Duration.ofSeconds(10));
        cluster.cut("server", "caller");
        cluster.cut("caller", "server");
        cluster.run(Duration.ofSeconds(30));
        cluster.crash("server");
        cluster.run(Duration.ofMinutes(10));
        // The confirmation causes no event, and the watcher of a gossiper does not poll.
        final List<Integer> watched = new ArrayList<>();
        Services.of(cluster.node("caller").gossiper()).watch(SERVICE, instances -> watched.add(instances.size()));
        assertFalse(services.instances(SERVICE).isEmpty(), "the failure is unconfirmed");

        cluster.heal();

        cluster.await(
                "the instance is dropped", () -> services.instances(SERVICE).isEmpty(), Duration.ofSeconds(31));
        cluster.run(Duration.ofMillis(10));
        assertEquals(List.of(1, 0), watched);
    }
}
