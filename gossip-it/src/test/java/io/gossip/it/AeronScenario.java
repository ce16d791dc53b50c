package io.gossip.it;

import io.gossip.NodeStatus;
import io.gossip.it.node.NodeProcess;
import io.gossip.it.node.NodeState;
import io.gossip.it.node.RemoteCluster;
import io.gossip.it.node.RemoteNode;
import io.gossip.jqwik.DriverFolder;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;

/** The common steps of tests in which processes with embedded drivers form a cluster over Aeron. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
abstract class AeronScenario {
    private final Map<String, String> values = new TreeMap<>();

    @DriverFolder
    Path folder;

    List<String> embedded() {
        return List.of(NodeProcess.optionFlag("embeddedDirectory", folder.toString()));
    }

    RemoteNode launch(final RemoteCluster cluster, final String id) {
        return cluster.launch(cluster.settings(id), List.of(), embedded());
    }

    void join(final RemoteNode... nodes) {
        nodes[0].start();
        Stream.of(nodes).skip(1).forEach(node -> node.start(nodes[0].address()));
        writeAndAgree("joined", nodes);
    }

    void writeAndAgree(final String value, final RemoteNode... nodes) {
        for (final RemoteNode node : nodes) {
            node.set("key", value);
            values.put(node.id() + "/key", NodeState.shown(value));
        }
        RemoteCluster.awaitAgreement(values, nodes);
    }

    static void awaitDown(final RemoteNode gone, final RemoteNode... others) {
        RemoteCluster.await(
                gone.id() + " is DOWN", state -> state.statuses().get(gone.id()) == NodeStatus.DOWN, others);
    }
}
