package io.gossip.core.spread;

/**
 * The reason why a node sends no more packets than it does.
 *
 * @param cause which limit it is
 * @param bytesPerSecond that it sends at the most
 */
public record Bottleneck(Cause cause, long bytesPerSecond) {
    /** The limits. */
    public enum Cause {
        /** The budget is fixed. */
        BYTE_BUDGET,
        /** The rate has grown as far as it may. */
        MAX_BYTE_BUDGET,
        /** The rate stays at the least, since members of an older release could not follow. */
        OLDER_MEMBERS,
        /** Answers come late, or stay out: links are full, or machines busy. */
        ANSWERS
    }
}
