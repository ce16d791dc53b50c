package io.gossip.core.wire;

/** What a letter is, with its number on the wire. */
public enum LetterKind {
    /** Something for whoever listens. */
    TOLD(1),
    /** A question for whoever answers it. */
    ASKED(2),
    /** A question for the node itself: does it hold a version of the sender's record? */
    HELD(3),
    /** The answer. */
    ANSWER(4),
    /** There will be none, for a reason. */
    NONE(5),
    /** The question has arrived, and is being worked at. */
    AT_WORK(6),
    /** Nobody waits for the answer any more. */
    CANCELLED(7);

    private static final LetterKind[] BY_CODE = values();

    final int code;

    LetterKind(final int code) {
        this.code = code;
    }

    /** @return the kind of that number, or null when there is none here: a newer sender, or rubbish */
    static LetterKind fromCodeOrNull(final int code) {
        return code >= 1 && code <= BY_CODE.length ? BY_CODE[code - 1] : null;
    }
}
