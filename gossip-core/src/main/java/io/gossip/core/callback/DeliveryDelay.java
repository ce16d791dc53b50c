package io.gossip.core.callback;

/** The reasons why a listener is not being called, with the texts that the node's health shows. */
public enum DeliveryDelay {
    REJECTED(
            "the executor of the listeners rejects tasks",
            "give the listenerExecutor more threads or a longer queue; delivery resumes when it has room"),
    NOT_STARTED(
            "a listener has waited for its executor for more than 10 s",
            "give the listenerExecutor more threads, or find the tasks that occupy it"),
    BLOCKED("a call of a listener has not returned for more than 10 s", "take a thread dump to see what blocks it"),
    FAILED(
            "the next event of a listener cannot be prepared",
            "look for an OutOfMemoryError or a failure of the quorum provider in the log"),
    SHUT_DOWN(
            "subscriptions have ended because the listenerExecutor was shut down",
            "close the node before shutting down its listenerExecutor");

    private final String fact;
    private final String remedy;

    DeliveryDelay(final String fact, final String remedy) {
        this.fact = fact;
        this.remedy = remedy;
    }

    public String fact() {
        return fact;
    }

    public String remedy() {
        return remedy;
    }
}
