package io.gossip.core.callback;

import io.gossip.spi.ModuleListener;

/** The groups of callbacks that can have separate executors, so that a backlog in one group does not delay the others. */
public enum ListenerKind {
    /** The application's watches and prefix subscriptions, of which one write can wake thousands. */
    STORE,
    /** The application's listeners of events and messages, and its answerers. */
    EVENT,
    /** The subscriptions of the library and its modules. */
    MODULE,
    /** The callbacks of the application's futures. They are not subscriptions, and never run on the application's executor. */
    FUTURE;

    /** Returns {@link #MODULE} if the listener is marked as a module's, and this kind otherwise. */
    public ListenerKind unlessModule(final Object listener) {
        return listener instanceof ModuleListener ? MODULE : this;
    }
}
