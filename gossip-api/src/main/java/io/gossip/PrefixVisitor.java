package io.gossip;

import org.agrona.DirectBuffer;

/** Receives the entries under a {@link KeyPrefix} as bytes. */
@FunctionalInterface
public interface PrefixVisitor {
    /**
     * Called with one entry.
     *
     * @param owner the member that wrote it
     * @param buffer holds the key and the value, and is valid only during the call
     * @param keyOffset where the whole name of the key starts, in UTF-8
     * @param keyLength the length of the name in bytes
     * @param valueOffset where the value starts
     * @param valueLength the length of the value in bytes
     */
    void onEntry(NodeId owner, DirectBuffer buffer, int keyOffset, int keyLength, int valueOffset, int valueLength);
}
