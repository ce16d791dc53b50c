package io.gossip.it;

import io.gossip.Gossiper;
import io.gossip.NodeAddress;
import io.gossip.duties.Duties;
import io.gossip.duties.FencedLock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Exits while it holds a reserved lock. Arguments: the port of the voter {@code v}, and whether a shutdown hook lets the job finish. */
public final class ShutdownJobProcess {
    /** Longer than the node's own shutdown hook runs. */
    private static final long JOB_MS = 2_500;

    private ShutdownJobProcess() {}

    public static void main(final String[] arguments) throws InterruptedException {
        final Gossiper node = Gossiper.node("w")
                .transport("udp")
                .bind("127.0.0.1:0")
                .toleratedPause(Duration.ofSeconds(30))
                .leaveAtShutdown(Duration.ofSeconds(1))
                .build();
        final Duration hour = Duration.ofHours(1);
        final Duties duties = Duties.of(node, "v").handOverTimeout(hour);
        node.start(new NodeAddress("127.0.0.1", Integer.parseInt(arguments[0])));
        final FencedLock lock =
                duties.lock("job", hour).reserved().tryAcquire(hour).lock().orElseThrow();
        if (Boolean.parseBoolean(arguments[1])) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                new CompletableFuture<Boolean>()
                        .completeOnTimeout(true, JOB_MS, TimeUnit.MILLISECONDS)
                        .join();
                lock.unlock();
                duties.close();
                node.close();
            }));
        }
        System.exit(0);
    }
}
