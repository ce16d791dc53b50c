package io.gossip;

/** The reason why a query got no response. It also tells whether the handler may have run. */
public enum NoAnswer {
    /** Nothing arrived from the member before the timeout. */
    SILENT(true),
    /** The member began to process the query, but did not finish before the timeout. */
    AT_WORK(true),
    /** The member failed. */
    FAILED(true),
    /** The member left the cluster. */
    LEFT(true),
    /** The member restarted. A new process does not respond to queries that were sent to the old one. */
    NEW_LIFE(true),
    /** The member refused the query. The {@link NoAnswerException} contains the reason. */
    REFUSED(true),
    /** The member responded, but the response is no longer available or could not be decoded. */
    ANSWER_LOST(true),
    /** The caller cancelled the query. */
    CANCELLED(true),
    /** The member has no handler for this query type. */
    NO_ANSWERER(false),
    /** The member's query queue is full. */
    BUSY(false),
    /** The member runs a release that does not support queries. */
    OLDER_RELEASE(false),
    /** This node had no capacity to send the query before the timeout. */
    NOT_SENT(false);

    private final boolean mayHaveRun;

    NoAnswer(final boolean mayHaveRun) {
        this.mayHaveRun = mayHaveRun;
    }

    /** {@return false if it is certain that no {@link Answerer} has received the query or will receive it} */
    public boolean mayHaveRun() {
        return mayHaveRun;
    }
}
