package io.gossip.core.net.stream;

import io.gossip.spi.LabelledCounters;

/** The events that this package counts. The TCP transport publishes them, and the UDP transport has counters of the same names. */
public enum SocketCounter implements LabelledCounters.Labelled {
    /** Packets sent and received on the best-effort lane. The byte counts exclude framing. */
    PACKETS_SENT("packets sent"),
    /** The same in bytes. */
    PACKET_BYTES_SENT("packet bytes sent"),
    /** The same, received. */
    PACKETS_RECEIVED("packets received"),
    /** The same, received, in bytes. */
    PACKET_BYTES_RECEIVED("packet bytes received"),
    /** Packets dropped because their connection was full, had just failed, or could not be opened within the limits. */
    PACKETS_BACK_PRESSURED("packets back-pressured"),
    /** Messages sent and received on the reliable lane. Queued messages count as sent, and the byte counts exclude framing. */
    MESSAGES_SENT("messages sent"),
    /** The same in bytes. */
    MESSAGE_BYTES_SENT("message bytes sent"),
    /** The same, received. */
    MESSAGES_RECEIVED("messages received"),
    /** The same, received, in bytes. */
    MESSAGE_BYTES_RECEIVED("message bytes received"),
    /** Messages not sent because the limit on queued bytes, memory or connections was reached. */
    MESSAGES_BACK_PRESSURED("messages back-pressured"),
    /** Bytes of either lane that were still queued when their connection ended, including framing. */
    MESSAGE_BYTES_LOST("message bytes lost with their connection"),
    /** Sends to a host name that is not resolved or to an unreachable address family, and failed name resolutions. */
    SENDS_UNRESOLVED("sends without a resolved destination"),
    /** The same, by lookups. */
    RESOLVE_FAILURES("failed resolutions"),
    /** Connections that this node opened, that peers opened, and that ended for any reason. */
    CONNECTIONS_OPENED("connections opened"),
    /** The same, opened by peers. */
    CONNECTIONS_ACCEPTED("connections accepted"),
    /** The same, ended. */
    CONNECTIONS_CLOSED("connections closed"),
    /** Connections that were refused, unreachable or reset, or whose greeting was not returned. */
    CONNECTIONS_FAILED("connections failed"),
    /** Connections that did not open, make progress or complete a frame in time. */
    CONNECTIONS_TIMED_OUT("connections timed out"),
    /** Connections rejected, evicted or not opened because of a limit that {@code maxConnections} sets. */
    CONNECTIONS_REFUSED("connections refused, too many"),
    /** Connections from programs that do not speak this protocol, such as a node with another transport. */
    STRANGERS_REFUSED("connections of strangers"),
    /** Incoming frames that exceed the limit of their lane or {@code memoryLength}. Each closes its connection, unless it waits for memory. */
    FRAMES_TOO_LONG("messages announced over-long"),
    /** The same, without memory for them. */
    FRAMES_OUT_OF_MEMORY("messages over the memory for incoming ones"),
    /** Failures to accept a connection, often because too many files are open. Each pauses accepting for a second. */
    ACCEPT_ERRORS("errors on accepting"),
    /** Errors thrown by the NIO selector. */
    SELECT_ERRORS("errors on waiting"),
    /** Errors while closing a socket. They need no action. */
    CLOSE_ERRORS("errors on closing");

    private final String label;

    SocketCounter(final String label) {
        this.label = label;
    }

    @Override
    public String label() {
        return label;
    }
}
