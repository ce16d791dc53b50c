package io.gossip;

import java.time.Duration;

/** Thrown when a node publishes events faster than they can reach all members. The event was not published and can be retried. */
public final class BackPressureException extends LimitExceededException {
    private static final long serialVersionUID = 1L;

    private final Duration retryAfter;

    /**
     * Creates the exception.
     *
     * @param message the fact in lower case, then {@code name=value} and {@code limit=value}
     * @param retryAfter the maximum time until there is capacity again
     */
    public BackPressureException(final String message, final Duration retryAfter) {
        super(message);
        this.retryAfter = retryAfter;
    }

    /**
     * {@return the maximum time to wait before a retry} There is usually room much sooner, so call {@link Gossiper#publishBlocking}
     * instead of sleeping for this long.
     */
    public Duration retryAfter() {
        return retryAfter;
    }
}
