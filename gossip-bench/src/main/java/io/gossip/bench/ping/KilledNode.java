package io.gossip.bench.ping;

import io.gossip.ClusterView;
import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.logging.LogManager;

/** A node in a process of its own, which joins a cluster and is then killed. Over Aeron it always has its own driver. */
final class KilledNode {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    /** Lets the members open the connections with which they watch the new node. */
    private static final long MEMBERSHIP_MS = 1_000;

    /** With less shared memory, this node leaves it to the drivers of the measured nodes. */
    private static final long SPARE_MEMORY_BYTES = 1L << 30;

    private KilledNode() {}

    /** Runs a node until its input ends. The arguments are its variant, its index, its seed and a folder for its driver. */
    public static void main(final String[] arguments) throws IOException {
        LogManager.getLogManager().reset();
        final NodeVariant variant = NodeVariant.valueOf(arguments[0]);
        final GossiperBuilder builder = variant.builder(Integer.parseInt(arguments[1]));
        if (variant.isAeron()) {
            builder.transportOption("embeddedDirectory", arguments[3]);
        }
        try (Gossiper node = builder.build()) {
            node.start(NodeAddress.parse(arguments[2]));
            System.in.readAllBytes();
        }
    }

    /** Adds a process to the cluster, kills it, and returns the time until all nodes show it as DOWN. */
    static long timeUntilDownNs(final NodeVariant variant, final List<Gossiper> nodes)
            throws IOException, InterruptedException {
        final Path folder = SharedDriver.createFolder(SPARE_MEMORY_BYTES);
        final List<String> command = JavaCommand.of(NodesProcess.FLAGS);
        command.addAll(List.of(
                KilledNode.class.getName(),
                variant.name(),
                Integer.toString(nodes.size()),
                nodes.get(0).address().toString(),
                folder.toString()));
        final Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try {
            final NodeId id = NodeId.of("n" + nodes.size());
            await(nodes, id, NodeStatus.UP);
            Thread.sleep(MEMBERSHIP_MS);
            final long beginNs = System.nanoTime();
            process.destroyForcibly();
            await(nodes, id, NodeStatus.DOWN);
            return System.nanoTime() - beginNs;
        } finally {
            process.destroyForcibly().waitFor();
            SharedDriver.delete(folder);
        }
    }

    private static void await(final List<Gossiper> nodes, final NodeId id, final NodeStatus status)
            throws InterruptedException {
        final long beginNs = System.nanoTime();
        for (final Gossiper node : nodes) {
            while (!shows(node, id, status)) {
                if (System.nanoTime() - beginNs > TIMEOUT_NS) {
                    throw new IllegalStateException(
                            "a member's status did not change, member=" + id + " expected=" + status);
                }
                Thread.sleep(1);
            }
        }
    }

    private static boolean shows(final Gossiper node, final NodeId id, final NodeStatus status) {
        final ClusterView.Member member = node.view().members().get(id);
        return member != null && member.status() == status;
    }
}
