package io.gossip.it;

import io.gossip.GossipStartConfiguration;
import io.gossip.Gossiper;
import io.gossip.MembershipMode;
import io.gossip.StoreKey;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

/** Many virtual threads wait for a node. Others, which have nothing to do with it, run meanwhile. */
final class VirtualThreadsProcess {
    static final String OTHERS_RAN = "other virtual threads ran";
    static final String ALL_HEARD = "all who waited have heard";

    private static final int WAITERS = 300;
    private static final int OTHERS = 1_000;
    private static final Duration LONG = Duration.ofMinutes(5);

    private VirtualThreadsProcess() {}

    public static void main(final String... arguments) throws InterruptedException {
        final StoreKey<String> leader = StoreKey.utf8("leader");
        final CountDownLatch waiting = new CountDownLatch(WAITERS);
        try (Gossiper node = Gossiper.builder()
                .nodeId("awaited")
                .transport("udp")
                .bind("127.0.0.1:0")
                .membershipMode(MembershipMode.OPEN)
                .build()) {
            node.start(GossipStartConfiguration.alone());
            for (int i = 0; i < WAITERS; i++) {
                final Runnable waiter = () -> {
                    if (node.await(store -> store.value(node.nodeId(), leader).isPresent(), LONG)) {
                        waiting.countDown();
                    }
                };
                Thread.startVirtualThread(waiter);
            }
            // One might run in the moment in which something wakes all who wait.
            for (int i = 0; i < OTHERS; i++) {
                final CountDownLatch other = new CountDownLatch(1);
                Thread.startVirtualThread(other::countDown);
                other.await();
            }
            System.out.println(OTHERS_RAN);
            node.updateSelf(leader, "a");
            waiting.await();
            System.out.println(ALL_HEARD);
        }
    }
}
