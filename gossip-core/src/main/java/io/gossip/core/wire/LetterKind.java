package io.gossip.core.wire;

/** The types of {@link Letter}, with their wire codes. */
public enum LetterKind {
    /** A direct message for the recipient's subscribers. */
    TOLD(1),
    /** A query for the recipient's answerer. */
    ASKED(2),
    /** A replication query, which asks whether the recipient has a version of the sender's record. */
    HELD(3),
    /** The response to a query. */
    ANSWER(4),
    /** A refusal of a query, with its reason. */
    NONE(5),
    /** Acknowledges a query that is still being processed. */
    AT_WORK(6),
    /** Cancels a query. */
    CANCELLED(7);

    private static final LetterKind[] BY_CODE = values();

    final int code;

    LetterKind(final int code) {
        this.code = code;
    }

    /** Returns the kind with this code, or null if the code is unknown. */
    static LetterKind fromCodeOrNull(final int code) {
        return code >= 1 && code <= BY_CODE.length ? BY_CODE[code - 1] : null;
    }
}
