package io.gossip.services;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.sim.VirtualCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The caller n0 loses contact with the cluster, in which n1 is the only instance of a service. */
class CutOffCallerTest {
    private static final String SERVICE = "billing";
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final List<Integer> watched = new ArrayList<>();
    private VirtualCluster cluster;
    private Services server;
    private Services caller;

    private void start(final int nodes) {
        cluster = VirtualCluster.builder()
                .nodes(nodes)
                .forgetFailedAfter(Duration.ofSeconds(30))
                .seed(1)
                .start();
        server = Services.of(cluster.node("n1"));
        server.offer(SERVICE, 80);
        cluster.run(Duration.ofSeconds(10));
        caller = Services.of(cluster.node("n0"));
        caller.watch(SERVICE, instances -> watched.add(instances.size()));
    }

    @ParameterizedTest
    @CsvSource({"2, n0", "3, n0", "5, n0", "5, n0 n4", "9, n0"})
    @Tag("long")
    void shouldKeepTheLastKnownInstancesWithoutAGap(final int nodes, final String island) {
        start(nodes);
        cluster.partition(island.split(" ", -1));
        cluster.await("n1 is declared dead", () -> caller.liveInstances(SERVICE).isEmpty(), Duration.ofMinutes(10));
        cluster.run(MINUTE);
        assertEquals(List.of(1), watched);
        assertEquals(1, caller.instances(SERVICE).size());
        assertEquals(Set.of(SERVICE), caller.names());
    }

    @Test
    @Tag("long")
    void shouldNotListAKilledInstanceThatTookTheQuorumWithIt() {
        start(2);
        cluster.crash("n1");
        cluster.run(MINUTE);
        assertEquals(List.of(1, 0), watched);
    }

    @Test
    void shouldNotListAnInstanceThatWasKilledBeforeTheCallerHadConnectedToIt() {
        cluster = VirtualCluster.builder().nodes(1).seed(1).start();
        cluster.run(Duration.ofMillis(1));
        caller = Services.of(cluster.node("n0"));
        Services.of(cluster.add("n1")).offer(SERVICE, 80);
        cluster.await("n1 is listed", () -> !caller.instances(SERVICE).isEmpty(), MINUTE);
        cluster.crash("n1");
        cluster.run(MINUTE);
        assertEquals(List.of(), caller.instances(SERVICE));
    }

    @Test
    void shouldNotListAnInstanceThatFrozeBeforeTheCut() {
        start(3);
        cluster.pause("n1");
        cluster.await("n1 is unlisted", () -> caller.instances(SERVICE).isEmpty(), MINUTE);
        cluster.partition("n0");
        cluster.run(MINUTE);
        assertEquals(List.of(1, 0), watched);
    }

    @Test
    void shouldNotListADrainedInstance() {
        start(3);
        cluster.await("n1 is drained", server.drain(SERVICE)::isDone, MINUTE);
        cluster.partition("n0");
        cluster.run(MINUTE);
        assertEquals(List.of(1, 0), watched);
    }

    @Test
    void shouldDropAnInstanceThatDiedDuringTheCutOnceReconnected() {
        start(3);
        cluster.partition("n0");
        cluster.run(MINUTE);
        cluster.crash("n1");
        assertEquals(List.of(1), watched);
        cluster.heal();
        cluster.run(MINUTE);
        assertEquals(List.of(1, 0), watched);
    }
}
