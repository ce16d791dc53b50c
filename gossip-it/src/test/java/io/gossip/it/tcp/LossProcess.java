package io.gossip.it.tcp;

import io.gossip.Gossiper;
import io.gossip.StoreKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Runs a cluster with default settings in which each node writes once a second, and prints the sums of some counters. */
public final class LossProcess {
    static final int NODES = 16;

    private static final StoreKey<Long> KEY = StoreKey.int64("second");
    private static final Duration JOIN_TIMEOUT = Duration.ofMinutes(2);

    private LossProcess() {}

    /** The arguments are the transport and the number of seconds. */
    public static void main(final String[] arguments) throws InterruptedException {
        final List<Gossiper> nodes = new ArrayList<>();
        for (int i = 0; i < NODES; i++) {
            final Gossiper node = Gossiper.node("n" + i).transport(arguments[0]).build();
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
        for (long second = 0; second < Long.parseLong(arguments[1]); second++) {
            for (final Gossiper node : nodes) {
                node.updateSelf(KEY, second);
                Thread.sleep(1_000 / NODES + 1);
            }
        }
        for (final String label :
                List.of("members failed", "suspicions begun", "probes", "probes that needed help", "duty cycle stalls")) {
            System.out.println(label + "="
                    + nodes.stream().mapToLong(node -> node.counters().get(label)).sum());
        }
        System.exit(0);
    }
}
