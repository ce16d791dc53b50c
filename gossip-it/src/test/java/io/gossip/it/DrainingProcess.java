package io.gossip.it;

import io.gossip.Gossiper;
import io.gossip.services.Services;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Drains a service while its node ends, and prints the outcome of the action that depends on the drain. */
public final class DrainingProcess {
    private static final String SERVICE = "billing";
    private static final int POOL_THREADS = 2;

    private DrainingProcess() {}

    /** The argument is {@code stop} or {@code busy-pool}. */
    public static void main(final String[] arguments) {
        System.setProperty("java.util.concurrent.ForkJoinPool.common.parallelism", Integer.toString(POOL_THREADS));
        final Gossiper node = Gossiper.node("a")
                .transport("udp")
                .bind("127.0.0.1:0")
                .leaveAtShutdown(Duration.ofMinutes(1))
                .build();
        node.start();
        final Services services = Services.of(node);
        services.offer(SERVICE, 80);
        if (arguments[0].equals("stop")) {
            stopInHook(node, services);
        } else {
            closeWithBusyPool(node, services);
        }
        System.exit(0);
    }

    private static void stopInHook(final Gossiper node, final Services services) {
        final CompletableFuture<Void> stopping = new CompletableFuture<>();
        node.moduleSupport().beforeLeaving(stopping::join);
        final Runnable hook = () -> print(services.drain(SERVICE).thenApply(drained -> {
            stopping.complete(null);
            node.stop();
            return node.selfStatus().name();
        }));
        Runtime.getRuntime().addShutdownHook(new Thread(hook));
    }

    private static void closeWithBusyPool(final Gossiper node, final Services services) {
        for (int i = 0; i < POOL_THREADS; i++) {
            ForkJoinPool.commonPool().execute(() -> new Semaphore(0).acquireUninterruptibly());
        }
        node.close();
        print(services.drain(SERVICE).thenApply(drained -> "drained"));
    }

    private static void print(final CompletableFuture<String> outcome) {
        System.out.println("outcome: "
                + outcome.orTimeout(30, TimeUnit.SECONDS)
                        .exceptionally(Throwable::toString)
                        .join());
    }
}
