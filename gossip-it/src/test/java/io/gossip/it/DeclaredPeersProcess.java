package io.gossip.it;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;

import io.gossip.Gossiper;
import io.gossip.MembershipMode;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.NodeUpdate;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A node without seeds or an address, which is given its peers only through {@code updateCluster}. */
public final class DeclaredPeersProcess {
    private DeclaredPeersProcess() {}

    /** The arguments are the node's id, whether it declares the members before its start, and the members as {@code ID=HOST}. */
    public static void main(final String... arguments) throws IOException {
        final Map<NodeId, NodeUpdate> members = new TreeMap<>();
        for (int i = 2; i < arguments.length; i++) {
            final String[] parts = arguments[i].split("=", -1);
            members.put(NodeId.of(parts[0]), NodeUpdate.member(new NodeAddress(parts[1], 7946)));
        }
        try (Gossiper node = Gossiper.builder()
                .configured()
                .nodeId(arguments[0])
                .membershipMode(MembershipMode.MANAGED)
                .build()) {
            if (Boolean.parseBoolean(arguments[1])) {
                node.updateCluster(members);
            }
            node.start();
            System.out.println("started");
            node.updateCluster(members);
            // A node that its peer contacts first is UP before its own periodic check has found the route.
            final long deadlineNs = System.nanoTime() + ofMinutes(1).toNanos();
            boolean haveMet = false;
            while (!haveMet && System.nanoTime() - deadlineNs < 0) {
                // No event reports a change of the node's own address.
                haveMet = node.await(store -> hasMet(node, members), ofMillis(100));
            }
            System.out.println("result: up=" + haveMet + " " + node.address());
            System.in.readAllBytes();
        }
    }

    private static boolean hasMet(final Gossiper node, final Map<NodeId, NodeUpdate> members) {
        return node.selfStatus() == NodeStatus.UP
                && members.get(node.nodeId()).address().equals(Optional.of(node.address()));
    }
}
