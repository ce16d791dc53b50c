package io.gossip.it.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.NodeStatus;
import io.gossip.it.TransportUnderTest;
import io.gossip.it.node.RemoteCluster;
import io.gossip.it.node.RemoteNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Four processes with keys reach each other only through an HAProxy with TLS at each end. */
@Tag("long")
@Tag("full")
@Isolated
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class HaproxyIT {
    /** Several times as long as a lost probe takes to become a suspicion. */
    private static final Duration OBSERVATION = Duration.ofSeconds(10);

    @TempDir
    private Path directory;

    private final List<Sidecar> sidecars = new ArrayList<>();

    @AfterEach
    void stopSidecars() {
        sidecars.forEach(Sidecar::close);
    }

    @Test
    void shouldSuspectNoMemberWhenTheProxiesReloadAndStillDetectAKilledOne() throws IOException {
        final Optional<String> obstacle = Sidecar.obstacle();
        assumeTrue(obstacle.isEmpty(), obstacle::orElseThrow);
        try (SealedHosts hosts = new SealedHosts(directory);
                RemoteCluster cluster = new RemoteCluster(TransportUnderTest.TCP)) {
            hosts.network().dropUdp();
            hosts.network().admitOnlyTcpPort(Sidecar.TLS_PORT);
            Sidecar.createCertificate(directory);
            for (int host = 0; host < SealedHosts.COUNT; host++) {
                sidecars.add(new Sidecar(hosts.network(), host, directory));
            }
            final RemoteNode[] nodes = hosts.start(cluster);

            sidecars.forEach(Sidecar::beginReload);
            sidecars.forEach(Sidecar::awaitReload);
            RemoteCluster.awaitAgreement(SealedHosts.write("reloaded", nodes), nodes);
            RemoteCluster.watch(
                    "all are UP", state -> !state.statuses().containsValue(NodeStatus.DOWN), OBSERVATION, nodes);
            for (final RemoteNode node : nodes) {
                assertEquals(0, node.counter("suspicions begun"), node::id);
            }

            final RemoteNode victim = nodes[nodes.length - 1];
            final long beginNs = System.nanoTime();
            victim.kill();
            RemoteCluster.await(
                    "the killed node is DOWN",
                    state -> state.statuses().get(victim.id()) == NodeStatus.DOWN,
                    Arrays.copyOf(nodes, nodes.length - 1));
            System.out.println("killed until DOWN, time=" + Duration.ofNanos(System.nanoTime() - beginNs));
        }
    }
}
