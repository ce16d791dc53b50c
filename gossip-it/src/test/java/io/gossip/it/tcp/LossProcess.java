package io.gossip.it.tcp;

import io.gossip.GossipEvent;
import io.gossip.Gossiper;
import io.gossip.StoreKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Runs a cluster with default settings in which each node writes once a second, and prints the sums of some counters. */
public final class LossProcess {
    static final int NODES = 16;

    private static final StoreKey<Long> KEY = StoreKey.int64("time");
    private static final Duration JOIN_TIMEOUT = Duration.ofMinutes(2);

    private LossProcess() {}

    /** The arguments are the transport and the number of seconds. The first failure of a member ends the run early. */
    public static void main(final String[] arguments) throws InterruptedException {
        final List<Gossiper> nodes = new ArrayList<>();
        final CountDownLatch failure = new CountDownLatch(1);
        for (int i = 0; i < NODES; i++) {
            final Gossiper node = Gossiper.node("n" + i).transport(arguments[0]).build();
            node.subscribe(event -> {
                if (event instanceof GossipEvent.MemberFailed) {
                    failure.countDown();
                }
            });
            nodes.add(node);
            if (i == 0) {
                node.start();
            } else {
                node.start(nodes.get(0).address());
            }
        }
        for (final Gossiper node : nodes) {
            if (!node.await(store -> store.view().quorum().up() == NODES, JOIN_TIMEOUT)) {
                throw new IllegalStateException("the cluster has not formed, view=" + node.view());
            }
        }
        final ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
        for (int i = 0; i < NODES; i++) {
            final Gossiper node = nodes.get(i);
            final var _ = writer.scheduleAtFixedRate(
                    () -> node.updateSelf(KEY, System.nanoTime()), 1_000L * i / NODES, 1_000, TimeUnit.MILLISECONDS);
        }
        final boolean _ = failure.await(Long.parseLong(arguments[1]), TimeUnit.SECONDS);
        for (final String label : List.of(
                "members failed", "suspicions begun", "probes", "probes that needed help", "duty cycle stalls")) {
            System.out.println(label + "="
                    + nodes.stream()
                            .mapToLong(node -> node.counters().get(label))
                            .sum());
        }
        System.exit(0);
    }
}
