package io.gossip.example;

import io.gossip.Messenger;
import io.gossip.NoAnswerException;
import io.gossip.NodeId;
import io.gossip.Question;
import io.gossip.Topic;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** One node leads, and hands over to another: each lead has a later term than the one before. */
final class Lead {
    private static final Topic<Long> TERM = Topic.int64("term");
    private static final Question<Long, Long> TAKE_OVER = Question.of(TERM, TERM.codec());
    private static final long NONE = 0;

    private final Messenger messenger;
    private volatile long term;

    Lead(final Messenger messenger, final long term) {
        this.messenger = messenger;
        this.term = term;
        messenger.answer(TAKE_OVER, asked -> {
            this.term = asked.value();
            asked.answer(asked.value());
        });
    }

    boolean write(final Ledger ledger, final String entry) {
        return term != NONE && ledger.write(term, entry);
    }

    /** @return ends when it is known who leads, or that nobody can know */
    CompletableFuture<Long> handOver(final NodeId successor) {
        final long last = term;
        term = NONE;
        return messenger
                .ask(successor, TAKE_OVER, last + 1, Duration.ofSeconds(5))
                .whenComplete((accepted, failure) -> {
                    if (failure instanceof NoAnswerException none
                            && !none.reason().mayHaveRun()) {
                        term = last; // it has certainly not taken over
                    }
                });
    }
}
