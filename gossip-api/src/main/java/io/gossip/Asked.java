package io.gossip;

import io.gossip.spi.Arguments;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/**
 * An incoming query. Respond with {@link #answer} or {@link #refuse}, from any thread. Only the first response counts.
 *
 * @param <Q> the request type
 * @param <A> the response type
 */
public interface Asked<Q, A> {
    /** {@return the member that sent the query} */
    NodeId from();

    /** {@return the request} */
    Q value();

    /** {@return the time until the sender's timeout; zero if the sender has stopped waiting} */
    Duration left();

    /**
     * Sends the response.
     *
     * @param answer the response
     * @return whether this was the first response
     * @throws InvalidValueException if it is null
     * @throws LimitExceededException if the value is longer than {@link MessageLimits#maxLength}
     */
    boolean answer(A answer);

    /**
     * Responds when the future completes. If it fails or its result is too long, the sender receives the reason instead.
     *
     * @param answer the response; it may complete on any thread
     * @throws InvalidValueException if it is null
     */
    default void answerWith(final CompletionStage<? extends A> answer) {
        Arguments.notNull(answer, "answer").thenAccept(this::answer).exceptionally(failure -> {
            refuse(String.valueOf(failure.getCause() == null ? failure : failure.getCause()));
            return null;
        });
    }

    /**
     * Refuses the query.
     *
     * @param reason a readable explanation, which is truncated to 1,000 bytes
     * @return whether this was the first response
     * @throws InvalidValueException if it is null
     */
    boolean refuse(String reason);
}
