package io.gossip.core.net.tcp;

/** The events that this package reports to a transport's counters. */
public enum SocketEvent {
    /** An outgoing connection was started. */
    OPENED,
    /** An outgoing connection was closed. */
    CLOSED,
    /** A socket could not be created. */
    FAILED,
    /** Closing a socket or the selector failed. */
    CLOSE_FAILED
}
