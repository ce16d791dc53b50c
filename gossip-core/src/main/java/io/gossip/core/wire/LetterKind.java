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
    CANCELLED(7),
    /** Gives notice of a graceful leave, and asks what the recipient knows of the sender. */
    LEAVING(8),
    /** The reply to {@link #LEAVING}. */
    LEAVE_STATE(9),
    /** Asks a publisher which of its events preceded the sender's join. */
    JOINED(10),
    /** The reply to {@link #JOINED}. */
    EARLIER(11),
    /** Asks whether any of the members that the sender counts as failed have left. */
    FAILED(12);

    private static final LetterKind[] BY_CODE = values();

    final int code;

    LetterKind(final int code) {
        this.code = code;
    }

    /** Returns whether letters of this kind belong to a join or a leave, rather than to the application. */
    public boolean isHandshake() {
        return code >= LEAVING.code;
    }

    /** Returns the kind with this code, or null if the code is unknown. */
    static LetterKind fromCodeOrNull(final int code) {
        return code >= 1 && code <= BY_CODE.length ? BY_CODE[code - 1] : null;
    }
}
