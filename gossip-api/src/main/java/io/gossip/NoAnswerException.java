package io.gossip;

/** Indicates that a query got no response. */
public final class NoAnswerException extends GossipException {
    private static final long serialVersionUID = 1L;

    private final NoAnswer reason;

    /**
     * Creates the exception.
     *
     * @param message the fact in lower case, then {@code name=value}
     * @param reason why there is no response
     */
    public NoAnswerException(final String message, final NoAnswer reason) {
        super(message);
        this.reason = reason;
    }

    /** {@return why there is no response, and whether the handler may have run} */
    public NoAnswer reason() {
        return reason;
    }
}
