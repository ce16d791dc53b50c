package io.gossip;

/**
 * Receives the changes of the keys under a {@link KeyPrefix}. An entry is identified by its owner and its suffix together, because
 * several members may write the same key.
 *
 * @param <T> the type of the values
 * @see Gossiper#subscribeToPrefix
 */
public interface PrefixListener<T> {
    /**
     * Called when an entry has appeared or has a different value.
     *
     * @param owner the member that wrote it, which may be this node
     * @param suffix the name of the key without the prefix
     * @param value the new value, decoded for this call
     */
    void onPut(NodeId owner, String suffix, T value);

    /**
     * Called when an entry that was passed to {@link #onPut} is gone: it was deleted, has expired or no longer decodes, or its owner is
     * no longer up.
     *
     * @param owner the member that wrote it
     * @param suffix the name of the key without the prefix
     */
    void onRemove(NodeId owner, String suffix);
}
