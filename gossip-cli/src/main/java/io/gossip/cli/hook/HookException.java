package io.gossip.cli.hook;

import io.gossip.GossipException;

/** Signals that a hook command could not be started or has failed. The message is shown to the operator. */
final class HookException extends GossipException {
    private static final long serialVersionUID = 1L;

    HookException(final String message) {
        super(message);
    }

    HookException(final String message, final Throwable cause) {
        super(message, cause);
    }
}
