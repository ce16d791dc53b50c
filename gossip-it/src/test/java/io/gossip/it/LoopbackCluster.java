package io.gossip.it;

import io.gossip.ClusterView;
import io.gossip.GossipStartConfiguration;
import io.gossip.Gossiper;
import io.gossip.MembershipMode;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.StoreKey;
import io.gossip.jqwik.FreePorts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Nodes of one process on the loopback interface, with the defaults of the builder and nothing tuned. */
public final class LoopbackCluster implements AutoCloseable {
    static final String CLUSTER = "loopback";
    private static final StoreKey<String> KEY = StoreKey.utf8("value");
    private static final int SEEDS = 3;
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(2);

    private final List<Gossiper> nodes = new ArrayList<>();
    private final List<NodeAddress> addresses;

    /**
     * @param transport name of the transport of all
     * @param size nodes, none of them started; each holds a value of its own
     */
    public LoopbackCluster(final String transport, final int size) {
        addresses = Stream.generate(() -> new NodeAddress("127.0.0.1", FreePorts.next()))
                .limit(size)
                .toList();
        for (int i = 0; i < size; i++) {
            final Gossiper node = Gossiper.builder()
                    .nodeId("node-" + i)
                    .clusterId(CLUSTER)
                    .membershipMode(MembershipMode.OPEN)
                    .transport(transport)
                    .bind(addresses.get(i))
                    .build();
            node.updateSelf(KEY, "value of node-" + i);
            nodes.add(node);
        }
    }

    public List<Gossiper> nodes() {
        return List.copyOf(nodes);
    }

    /** Starts all at the same moment, each on a thread, with the first three as seeds; does not wait for them. */
    public void startAllAtOnce() throws InterruptedException {
        final CountDownLatch ready = new CountDownLatch(nodes.size());
        final CountDownLatch go = new CountDownLatch(1);
        final NodeAddress[] seeds =
                addresses.subList(0, Math.min(SEEDS, addresses.size())).toArray(NodeAddress[]::new);
        for (final Gossiper node : nodes) {
            final Thread starter = new Thread(() -> start(node, seeds, ready, go), "starter");
            starter.setDaemon(true);
            starter.start();
        }
        ready.await();
        go.countDown();
    }

    private static void start(
            final Gossiper node, final NodeAddress[] seeds, final CountDownLatch ready, final CountDownLatch go) {
        try {
            ready.countDown();
            go.await();
            node.start(GossipStartConfiguration.seeds(seeds));
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** @return time until every node sees all as UP and the value of each; empty when that takes longer */
    public Optional<Duration> awaitAgreement(final Duration longest) {
        final long beginNs = System.nanoTime();
        int agreed = 0;
        while (System.nanoTime() - beginNs < longest.toNanos()) {
            while (agreed < nodes.size() && seesAll(nodes.get(agreed))) {
                agreed++;
            }
            if (agreed == nodes.size() && nodes.stream().allMatch(this::seesAll)) {
                return Optional.of(Duration.ofNanos(System.nanoTime() - beginNs));
            }
            LockSupport.parkNanos(LOOK_NS);
        }
        return Optional.empty();
    }

    private boolean seesAll(final Gossiper node) {
        final ClusterView view = node.view();
        return view.members().size() == nodes.size()
                && view.members().values().stream().allMatch(member -> member.status() == NodeStatus.UP)
                && view.members().keySet().stream().allMatch(id -> hasValue(node, id));
    }

    private static boolean hasValue(final Gossiper node, final NodeId id) {
        return node.value(id, KEY).equals(Optional.of("value of " + id));
    }

    @Override
    public void close() {
        nodes.forEach(Gossiper::close);
    }
}
