package io.gossip.it;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;

import io.gossip.Gossiper;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Exits while its own leave, which has a longer timeout than that of the shutdown, waits for a drain. */
public final class ExitDuringLeaveProcess {
    private ExitDuringLeaveProcess() {}

    /** The argument is {@code stop}, with a drain that never ends, or {@code close}, with one that a shutdown hook ends late. */
    public static void main(final String[] arguments) {
        final Gossiper node = Gossiper.node("a")
                .transport("udp")
                .leaveAtShutdown(ofMillis(100))
                .leaveAtClose(ofMinutes(1))
                .build();
        final CompletableFuture<Void> leaving = new CompletableFuture<>();
        final CompletableFuture<Void> drained = new CompletableFuture<>();
        final CompletableFuture<String> outcome = new CompletableFuture<>();
        node.moduleSupport().beforeLeavingAsync(() -> {
            leaving.complete(null);
            return drained;
        });
        node.moduleSupport().onClose(() -> outcome.complete("closed drained=" + drained.isDone()));
        node.start();

        final boolean closes = arguments[0].equals("close");
        new Thread(closes ? node::close : () -> node.stop(ofMinutes(1))).start();
        leaving.join();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            if (closes) {
                drained.completeOnTimeout(null, 1, TimeUnit.SECONDS).join();
            }
            System.out.println("outcome: "
                    + outcome.completeOnTimeout("open", 20, TimeUnit.SECONDS).join());
        }));
        System.exit(0);
    }
}
