package io.gossip.core.messenger;

import io.gossip.NoAnswer;
import io.gossip.NodeId;

/** Hears what becomes of a question: of each member that was asked one of these, unless all of it ends. Protocol thread. */
interface ResponseListener {
    void onResponse(NodeId from, byte[] value);

    /** @param detail about the reason, in the words of that member; may be empty */
    void onFailure(NodeId from, NoAnswer reason, String detail);

    /**
     * This node asks nobody any more.
     *
     * @param cause why
     */
    void onAbort(String cause);
}
