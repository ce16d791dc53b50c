package io.gossip;

import java.util.List;

/**
 * Manages the keys with which a node encrypts and authenticates packets; see docs/security.md. Thread-safe.
 *
 * <p>Keys are given as the lines of a key file, newest first. A last line {@code plain} admits members without keys. A line with {@code
 * revoked} and a key id disables a compromised key.
 */
public interface GossipKeys {
    /**
     * Generates a key to be shared by all nodes of a cluster. Keep it secret: it allows reading and forging all of their traffic.
     *
     * @return the key, as a line of a key file
     * @throws GossipException if no implementation is present
     */
    static String newKey() {
        return Implementation.find().newKey();
    }

    /**
     * Replaces the keys, whether or not the node is running. A key that is no longer listed stays usable for ten minutes, because other
     * nodes may not have the new list yet. A revoked key is disabled at once.
     *
     * @param lines the complete new list
     * @throws InvalidValueException if there is no key or a line is invalid; the message identifies the line without showing it
     * @throws GossipException if this node was built without keys, or reads them from a file
     */
    void replace(String... lines);

    /**
     * Reports the usage of each key, so that you know when you can remove it.
     *
     * @return the usable keys, newest first; empty if the node was built without keys
     * @throws LifecycleException if the node is not running
     */
    List<KeyUse> uses();
}
