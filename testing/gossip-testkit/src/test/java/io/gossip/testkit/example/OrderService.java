package io.gossip.testkit.example;

import io.gossip.Gossiper;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/** A service that counts its requests, and hands the count over on SIGTERM. Its argument is its slot. */
public final class OrderService {
    public static void main(final String[] args) throws InterruptedException {
        final Gossiper node = Gossiper.builder()
                .configured()
                .awaitRecords(Duration.ofSeconds(30))
                .leaveAtShutdown(Duration.ZERO)
                .build();
        final SharedCounter orders = new SharedCounter(node, "orders", Integer.parseInt(args[0]));
        // Counts that are present before the start come from a durable directory.
        final boolean isRestored = orders.total() > 0;
        node.start();
        while (!isRestored && !node.awaitRecords(Duration.ofSeconds(1))) {
            System.out.println("waiting for the counts of the cluster");
        }

        // This stands for a server with ten open requests.
        final CompletableFuture<Void> requests = CompletableFuture.runAsync(() -> {
            for (int i = 0; i < 10; i++) {
                LockSupport.parkNanos(100_000_000);
                orders.increment();
            }
        });
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            requests.join();
            final boolean isCopied = orders.handOver(Duration.ofSeconds(5));
            System.out.println("total=" + orders.total() + " copied=" + isCopied);
            node.stop();
        }));
        System.out.println("serving at " + node.address());
        Thread.currentThread().join();
    }
}
