package io.gossip;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Indicates that a query got no response. */
public final class NoAnswerException extends GossipException {
    private static final long serialVersionUID = 1L;

    private final NoAnswer reason;
    private final @Nullable String refusalReason;

    /**
     * Creates the exception.
     *
     * @param message the fact in lower case, then {@code name=value}
     * @param reason why there is no response
     */
    public NoAnswerException(final String message, final NoAnswer reason) {
        this(message, reason, null);
    }

    /**
     * Creates the exception with the text of a refusal.
     *
     * @param message the fact in lower case, then {@code name=value}
     * @param reason why there is no response
     * @param refusalReason the text with which the member has refused the query, or null
     */
    @SuppressWarnings("exports") // Applications compile without the nullness annotations.
    public NoAnswerException(final String message, final NoAnswer reason, final @Nullable String refusalReason) {
        super(message);
        this.reason = reason;
        this.refusalReason = refusalReason;
    }

    /** {@return why there is no response, and whether the handler may have run} */
    public NoAnswer reason() {
        return reason;
    }

    /**
     * {@return the text that the handler has passed to {@link Asked#refuse}, or empty unless the reason is {@link NoAnswer#REFUSED}} If
     * the handler has thrown or the query could not be decoded, the text says so. It comes from the peer, and is not escaped.
     */
    public Optional<String> refusalReason() {
        return Optional.ofNullable(refusalReason);
    }
}
