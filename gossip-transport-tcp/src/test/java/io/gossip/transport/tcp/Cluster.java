package io.gossip.transport.tcp;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipEvent;
import io.gossip.MembershipMode;
import io.gossip.NodeConfig;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.core.node.GossipNode;
import io.gossip.spi.Transport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Nodes with the default timers, which run on the test's thread and clock. */
final class Cluster {
    private static final Duration STEP = Duration.ofMillis(10);

    final List<GossipNode> nodes = new ArrayList<>();
    final List<Transport> transports = new ArrayList<>();
    final List<Proxy> proxies = new ArrayList<>();
    /** The suspicions and failures that any node has reported. */
    final List<GossipEvent> accusations = new ArrayList<>();

    private final Loopback loopback;

    Cluster(final Loopback loopback) {
        this.loopback = loopback;
    }

    /** Starts a node that joins through the first one. */
    GossipNode add(final Transport transport) {
        final NodeConfig config = NodeConfig.builder(NodeId.of("n" + nodes.size()))
                .membershipMode(MembershipMode.OPEN)
                .build();
        final GossipNode node = GossipNode.create(
                config, 1, transport, new SplittableRandom(nodes.size()), () -> loopback.nowNs() / 1_000_000, event -> {
                    if (event instanceof GossipEvent.MemberSuspected || event instanceof GossipEvent.MemberFailed) {
                        accusations.add(event);
                    }
                });
        node.start(
                loopback.nowNs(),
                nodes.isEmpty() ? List.of() : List.of(transports.get(0).localAddress()));
        nodes.add(node);
        transports.add(transport);
        loopback.addDriver(() -> node.doWork(loopback.nowNs()));
        return node;
    }

    /** Starts nodes that each advertise a proxy of their own, and waits until they have formed a cluster. */
    void addBehindProxies(final int count, final Duration roundTrip) {
        for (int i = 0; i < count; i++) {
            final Proxy proxy = new Proxy(loopback, roundTrip);
            final Transport transport = loopback.open(Optional.of(proxy.address()), Map.of());
            proxy.forwardTo(transport.boundAddress());
            proxies.add(proxy);
            add(transport);
        }
        runUntil(Duration.ofSeconds(30), this::areAllUp);
    }

    boolean areAllUp() {
        return nodes.stream().allMatch(this::seesAllUp);
    }

    boolean seesAllUp(final GossipNode observer) {
        return nodes.stream().allMatch(node -> observer.status(node.config().nodeId()) == NodeStatus.UP);
    }

    /** The real pause keeps a delay in the kernel from looking like a long silence. */
    private void step() {
        loopback.advance(STEP);
        LockSupport.parkNanos(250_000);
        loopback.drive();
        loopback.drive();
    }

    void run(final Duration duration) {
        final long endNs = loopback.nowNs() + duration.toNanos();
        while (loopback.nowNs() < endNs) {
            step();
        }
    }

    /** Fails unless the condition holds within a time of the test's clock. */
    void runUntil(final Duration limit, final BooleanSupplier condition) {
        final long endNs = loopback.nowNs() + limit.toNanos();
        while (!condition.getAsBoolean()) {
            assertTrue(loopback.nowNs() < endNs, () -> "the condition was not met within " + limit);
            step();
        }
    }
}
