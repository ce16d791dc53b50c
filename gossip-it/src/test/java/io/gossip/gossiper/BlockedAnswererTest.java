package io.gossip.gossiper;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.MessageLimits;
import io.gossip.Question;
import io.gossip.Subscription;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A handler that does not return costs a bounded amount of memory. */
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class BlockedAnswererTest {
    private static final Question<String, String> WORK = Question.utf8("work");
    private static final int QUEUE_LENGTH = 16;

    @Test
    void shouldNotKeepExpiredRequestsWhileTheHandlerBlocks() {
        try (Gossiper node = Gossiper.node("a")
                .transport("udp")
                .messageLimits(MessageLimits.defaults().withQueueLength(QUEUE_LENGTH))
                .build()) {
            final CompletableFuture<Runnable> lastStep = new CompletableFuture<>();
            final Subscription handler = node.messenger().answer(WORK, request -> {
                lastStep.join().run();
                request.answer("");
            });
            node.start();
            final CompletableFuture<String> first = ask(node, Duration.ofMinutes(2));
            try {
                for (int i = 0; i < 4 * QUEUE_LENGTH; i++) {
                    assertThrows(CompletionException.class, ask(node, Duration.ofMillis(2))::join);
                }
            } finally {
                // Closing counts the requests that are still queued as dropped.
                lastStep.complete(handler::close);
            }
            first.join();

            assertTrue(handler.droppedCount() <= QUEUE_LENGTH, "queued=" + handler.droppedCount());
        }
    }

    private static CompletableFuture<String> ask(final Gossiper node, final Duration timeout) {
        return node.messenger().ask(node.nodeId(), WORK, "", timeout);
    }
}
