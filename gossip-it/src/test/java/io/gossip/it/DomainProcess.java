package io.gossip.it;

import io.gossip.ClusterDomainState;
import io.gossip.Gossiper;
import io.gossip.NodeAddress;
import io.gossip.QuorumProvider;
import io.gossip.QuorumStatus;
import java.time.Duration;
import java.util.Map;

/** One of three members that are declared by id, each in its own failure domain. It prints each change of its status and quorum. */
public final class DomainProcess {
    private DomainProcess() {}

    /** Takes the number of the member and, optionally, the address of a seed. Runs until it is killed. */
    public static void main(final String... arguments) {
        try (Gossiper node = Gossiper.builder()
                .nodeId("store-" + arguments[0])
                .clusterId("storage")
                .bind("127.0.0.1:0")
                .members("store-[1-3]")
                .clusterDomain("zone-" + arguments[0])
                .quorumProvider(QuorumProvider.failureDomains())
                .build()) {
            final ClusterDomainState active = ClusterDomainState.ACTIVE;
            node.updateClusterDomainsActiveMap(Map.of("zone-1", active, "zone-2", active, "zone-3", active));
            if (arguments.length > 1) {
                node.start(NodeAddress.parse(arguments[1]));
            } else {
                node.start();
            }
            System.out.println("address " + node.address());
            while (!Thread.currentThread().isInterrupted()) {
                final String state = stateOf(node);
                System.out.println(state);
                node.await(seen -> !stateOf(node).equals(state), Duration.ofDays(1));
            }
        }
    }

    private static String stateOf(final Gossiper node) {
        final QuorumStatus quorum = node.view().quorum();
        return "state " + node.selfStatus() + " " + quorum.up() + " of " + quorum.members();
    }
}
