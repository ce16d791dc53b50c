package io.gossip.core.seal;

/** Supplies changes of a node's keys. A node never obtains keys from any other source. */
@FunctionalInterface
public interface KeySupply {
    /**
     * Polls for a change. The protocol thread calls this in every duty cycle.
     *
     * @param nowNs the current monotonic time
     * @return the complete new set of keys, or null if it is unchanged
     */
    KeySet nextOrNull(long nowNs);
}
