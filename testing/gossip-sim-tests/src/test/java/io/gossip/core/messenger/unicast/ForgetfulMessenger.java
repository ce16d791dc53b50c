package io.gossip.core.messenger.unicast;

import io.gossip.Messenger;
import io.gossip.core.messenger.NodeMessenger;

/** Switches off that a message is heard once. In this package to reach what a node remembers. */
public final class ForgetfulMessenger {
    private ForgetfulMessenger() {}

    /** It does not know any more what members have told it. */
    public static void forget(final Messenger messenger) {
        ((NodeMessenger) messenger).unicast().senders.byHash.clear();
    }
}
