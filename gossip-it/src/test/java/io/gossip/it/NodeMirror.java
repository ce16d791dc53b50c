package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.ClusterView;
import io.gossip.GossipEvent;
import io.gossip.Gossiper;
import io.gossip.KeyPrefix;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.NodeUpdate;
import io.gossip.Subscription;
import io.gossip.services.Instance;
import io.gossip.services.Services;
import io.gossip.sim.swarm.StoreMirror;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Copies a node's values, its view and the instances of a service through listeners, and compares the copies with reads. Thread-safe. */
public final class NodeMirror implements AutoCloseable {
    public static final String SERVICE = "billing";
    public static final KeyPrefix<Long> USERS = KeyPrefix.int64("user/");

    private final Gossiper node;
    private final Services services;
    private final StoreMirror store;
    private final List<Subscription> subscriptions;

    private volatile NodeStatus selfStatus;
    private volatile boolean inQuorum;
    private volatile List<Instance> instances;

    /** Subscribes to the node. The action runs at the start of each call of a listener. */
    public NodeMirror(final Gossiper node, final Runnable beforeCall) {
        this.node = node;
        this.services = Services.of(node);
        this.store = new StoreMirror(
                node, List.of("user/0", "user/1", "user/2", "user/3"), List.of(USERS.text()), beforeCall);
        this.subscriptions = List.of(
                node.subscribe(event -> {
                    beforeCall.run();
                    onEvent(event);
                }),
                services.watch(SERVICE, current -> {
                    beforeCall.run();
                    instances = current;
                }));
    }

    /** Returns a declaration of quorum members in the failure domain {@code east}, from ids with commas between them. */
    public static Map<NodeId, NodeUpdate> members(final String ids) {
        return Stream.of(ids.split(",", -1))
                .collect(Collectors.toMap(NodeId::of, id -> new NodeUpdate(Optional.empty(), true, "east")));
    }

    private void onEvent(final GossipEvent event) {
        if (event instanceof GossipEvent.Snapshot snapshot) {
            onView(snapshot.view());
        } else if (event instanceof GossipEvent.Resync resync) {
            onView(resync.view());
        } else if (event instanceof GossipEvent.SelfStatusChanged change) {
            selfStatus = change.after();
        } else if (event instanceof GossipEvent.QuorumChanged change) {
            inQuorum = change.quorum().inQuorum();
        }
    }

    private void onView(final ClusterView view) {
        selfStatus = view.selfStatus();
        inQuorum = view.quorum().inQuorum();
    }

    /** Fails unless every copy equals what a read returns now. */
    public void assertEqualsNode() {
        assertEquals(Optional.empty(), store.needlessCall().or(store::difference));
        assertEquals(node.selfStatus(), selfStatus, "the status of " + node.nodeId());
        assertEquals(node.view().quorum().inQuorum(), inQuorum, "the quorum of " + node.nodeId());
        assertEquals(services.instances(SERVICE), instances, "the instances on " + node.nodeId());
    }

    @Override
    public void close() {
        store.close();
        subscriptions.forEach(Subscription::close);
    }
}
