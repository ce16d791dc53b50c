package io.gossip.duties;

/**
 * What one member does at a time. Called on threads of its own, so that it may take a while; of one part one call after the other. What it
 * throws, and a call that does not come back, {@code health()} tells, and other parts go on.
 */
public interface Duty {
    /**
     * This member has a part now. When this throws, another member gets it.
     *
     * @param term which part, and for how long; remember it until {@link #end}
     */
    void begin(Term term);

    /**
     * This member is to stop, since another one shall go on, this one leaves, or most voters are out of reach. The next one begins when this
     * returns, or else when the duty time is over.
     *
     * @param term the same as of {@link #begin}, which has returned
     */
    void end(Term term);
}
