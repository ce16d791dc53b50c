package io.gossip.it.tcp;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.NodeAddress;
import io.gossip.core.seal.SealKey;
import io.gossip.it.namespace.FirewalledNetwork;
import io.gossip.it.node.NodeProcess;
import io.gossip.it.node.NodeState;
import io.gossip.it.node.RemoteCluster;
import io.gossip.it.node.RemoteNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;

/** Hosts behind a firewall, each of which runs one node. All nodes have the same key file. Not thread-safe. */
final class SealedHosts implements AutoCloseable {
    static final int COUNT = 4;
    static final int PORT = 7946;

    /** Long enough to need the reliable lane. */
    private static final String PADDING = "x".repeat(60_000);

    private final Path keyFile;
    private final FirewalledNetwork network;

    /** Creates the hosts, or skips the test if this system cannot. */
    SealedHosts(final Path directory) throws IOException {
        final Optional<String> obstacle = FirewalledNetwork.obstacle();
        assumeTrue(obstacle.isEmpty(), obstacle::orElseThrow);
        final byte[] secret = new byte[SealKey.SECRET_LENGTH];
        new Random(1).nextBytes(secret);
        keyFile = Files.writeString(Files.createTempFile(directory, "keys", ""), new SealKey(secret).text());
        network = new FirewalledNetwork(COUNT);
    }

    FirewalledNetwork network() {
        return network;
    }

    /** Launches the process of a host, without starting its node. */
    RemoteNode launch(final RemoteCluster cluster, final int host) {
        return cluster.launch(
                cluster.settings("n" + host).withBind(new NodeAddress(FirewalledNetwork.address(host), PORT)),
                network.commandPrefix(host),
                List.of(NodeProcess.keyFileFlag(keyFile)));
    }

    /** Starts a node on each host, and waits until they exchange values. */
    RemoteNode[] start(final RemoteCluster cluster) {
        final RemoteNode[] nodes = IntStream.range(0, COUNT)
                .mapToObj(host -> launch(cluster, host))
                .toArray(RemoteNode[]::new);
        nodes[0].start();
        for (int host = 1; host < COUNT; host++) {
            nodes[host].start(nodes[0].address());
        }
        RemoteCluster.awaitAgreement(write("first", nodes), nodes);
        return nodes;
    }

    /** Makes each node write a short and a long value, and returns what all nodes should then show. */
    static Map<String, String> write(final String text, final RemoteNode... nodes) {
        final Map<String, String> values = new HashMap<>();
        for (final RemoteNode node : nodes) {
            node.set("short", text);
            node.set("long", text + PADDING);
            node.set("longer", PADDING + text);
            values.put(node.id() + "/short", text);
            values.put(node.id() + "/long", NodeState.shown(text + PADDING));
            values.put(node.id() + "/longer", NodeState.shown(PADDING + text));
        }
        return values;
    }

    @Override
    public void close() {
        network.close();
    }
}
