package io.gossip.duties;

/** The lease that one member has on a shard or a lock, from its acquisition to its end. Thread-safe. */
public interface Term {
    /** {@return the name of the duty or lock, without the application's prefix} */
    String duty();

    /** {@return the number of the shard, from 0} */
    int part();

    /**
     * {@return the fencing token, which is higher for each new holder} A process can pause between {@link #holds} and a write. Store the token
     * with the data, and let the database refuse writes with a lower one.
     */
    long number();

    /**
     * {@return whether the lease is valid now} It reads the clock and sends nothing. A virtual machine that its host has paused may get a wrong
     * result until it receives a reply from the voters.
     */
    boolean holds();
}
