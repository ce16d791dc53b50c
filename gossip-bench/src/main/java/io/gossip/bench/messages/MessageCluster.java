package io.gossip.bench.messages;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Three nodes of one library in this JVM. The first sends, the second answers, and the second and third receive events. */
interface MessageCluster extends AutoCloseable {
    int NODES = 3;
    Duration TIMEOUT = Duration.ofSeconds(5);

    /** Publishes an event, and blocks under back pressure. */
    void publish(byte[] payload) throws Exception;

    /** Returns the number of events that the slower of the two receivers has got so far. */
    long receivedEvents();

    /** Sends a request, whose answer has the same payload. */
    CompletableFuture<?> ask(byte[] payload) throws Exception;

    @Override
    void close();
}
