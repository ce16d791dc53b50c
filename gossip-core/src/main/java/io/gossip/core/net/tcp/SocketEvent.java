package io.gossip.core.net.tcp;

/** What the classes of this package report to a transport's counters. */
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
