package io.gossip.sim;

import io.gossip.MembershipMode;
import io.gossip.NodeConfig;
import io.gossip.NodeId;
import io.gossip.core.node.GossipNode;
import io.gossip.core.node.Lifeguard;
import io.gossip.spi.NodeOperations;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * What all nodes of a virtual cluster have in common.
 *
 * @param membershipMode who decides on membership
 * @param onlookers nodes that are declared nowhere and only look on
 * @param seedNodes how many of the first nodes every node is given as seeds
 * @param startSpacing time between the starts of two nodes
 * @param checkInterval how often a condition that is waited for is looked at
 * @param keepsEvents whether reported events are kept to be read
 * @param failsOnListenerError whether an exception of a listener ends the run
 * @param listener hears of every reported event
 * @param lifeguard which parts of Lifeguard all nodes have
 * @param operations the settings that all nodes pass to {@link io.gossip.core.node.NodeMemory#configure}
 * @param keys lines of a key file that all nodes begin with; none where packets are not sealed
 * @param config applied to the configuration of every life of every node
 * @param beforeStart called before each start of a process
 */
record ClusterSettings(
        MembershipMode membershipMode,
        Set<NodeId> onlookers,
        int seedNodes,
        Duration startSpacing,
        Duration checkInterval,
        boolean keepsEvents,
        boolean failsOnListenerError,
        ClusterListener listener,
        Lifeguard lifeguard,
        NodeOperations operations,
        List<String> keys,
        Consumer<NodeConfig.Builder> config,
        BiConsumer<VirtualCluster, GossipNode> beforeStart) {}
