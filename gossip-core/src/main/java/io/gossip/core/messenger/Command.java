package io.gossip.core.messenger;

/** Something that another thread wants done on the protocol thread. */
interface Command {
    /** Protocol thread. */
    void run(UnicastProtocol protocol, long nowNs);

    /**
     * It will not be done.
     *
     * @param cause why
     */
    default void end(final String cause) {}
}
