package io.gossip.core.wire;

import io.gossip.NoAnswer;

/** The reasons for which a member refuses a query, with their wire codes. */
public enum Refusal {
    REFUSED(1, NoAnswer.REFUSED),
    ANSWER_LOST(2, NoAnswer.ANSWER_LOST),
    NEW_LIFE(3, NoAnswer.NEW_LIFE),
    NO_ANSWERER(4, NoAnswer.NO_ANSWERER),
    BUSY(5, NoAnswer.BUSY),
    NUMBER_USED(6, NoAnswer.ANSWER_LOST);

    private final int code;
    private final NoAnswer reason;

    Refusal(final int code, final NoAnswer reason) {
        this.code = code;
        this.reason = reason;
    }

    /** Returns the positive wire code. */
    public int code() {
        return code;
    }

    /** Returns the reason for a code, or {@link NoAnswer#REFUSED} if the code is unknown. */
    public static NoAnswer reasonOf(final int code) {
        for (final Refusal refusal : values()) {
            if (refusal.code == code) {
                return refusal.reason;
            }
        }
        return NoAnswer.REFUSED;
    }
}
