package io.gossip.released;

import io.gossip.NodeStatus;
import io.gossip.it.TransportUnderTest;
import io.gossip.it.node.LossyRelay;
import io.gossip.it.node.NodeProcess;
import io.gossip.it.node.NodeState;
import io.gossip.it.node.RemoteCluster;
import io.gossip.it.node.RemoteNode;
import io.gossip.it.process.UserClassPath;
import io.gossip.jqwik.DriverFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Nodes of this build form one cluster over Aeron with a release that has no TCP port and sends every heartbeat. */
@Tag("long")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ReleasedAeronIT {
    private final Map<String, String> values = new TreeMap<>();

    @Test
    void shouldAgreeUnderLossAndDetectAFreezeAndAKillOfEitherBuild(@DriverFolder final Path folder) throws IOException {
        final String released =
                UserClassPath.aeronOf(ReleasedBuild.findOrSkip(Release.THIRD).jars());
        final String present = UserClassPath.allTransports();
        final List<String> flags = List.of(NodeProcess.optionFlag("embeddedDirectory", folder.toString()));
        try (LossyRelay relay = new LossyRelay(5);
                RemoteCluster cluster = new RemoteCluster(TransportUnderTest.AERON)) {
            final RemoteNode[] nodes = Stream.of("old-0", "new-0", "new-1", "old-1", "new-2")
                    .map(id -> relay.launch(cluster, id, id.startsWith("old") ? released : present, flags))
                    .toArray(RemoteNode[]::new);
            nodes[0].start();
            Stream.of(nodes).skip(1).forEach(node -> node.start(nodes[0].address()));
            writeAndAgree("x".repeat(30_000), nodes);

            for (final RemoteNode frozen : List.of(nodes[3], nodes[4])) {
                frozen.freeze(Duration.ZERO, () -> awaitDown(frozen, nodes[0], nodes[1]));
                writeAndAgree("after-" + frozen.id(), nodes);
            }
            nodes[3].kill();
            nodes[4].kill();
            awaitDown(nodes[3], nodes[0], nodes[1]);
            awaitDown(nodes[4], nodes[0], nodes[1]);
        }
    }

    private void writeAndAgree(final String value, final RemoteNode... nodes) {
        for (final RemoteNode node : nodes) {
            node.set("key", value);
            values.put(node.id() + "/key", NodeState.shown(value));
        }
        RemoteCluster.awaitAgreement(values, nodes);
    }

    private static void awaitDown(final RemoteNode gone, final RemoteNode... others) {
        RemoteCluster.await(
                gone.id() + " is DOWN", state -> state.statuses().get(gone.id()) == NodeStatus.DOWN, others);
    }
}
