package io.gossip.transport.udp;

import io.gossip.spi.LabelledCounters;

/** What a {@link UdpTransport} counts. Packets go over the best-effort lane, messages over the reliable one. */
public enum UdpCounter implements LabelledCounters.Labelled {
    /** Datagrams sent and received. The byte counts exclude UDP and IP headers. */
    PACKETS_SENT("packets sent"),
    /** The same in bytes. */
    PACKET_BYTES_SENT("packet bytes sent"),
    /** The same, received and handed on. */
    PACKETS_RECEIVED("packets received"),
    /** The same, received, in bytes. */
    PACKET_BYTES_RECEIVED("packet bytes received"),
    /**
     * Datagrams not sent because the socket's buffer was full. Either the node sends faster than the network carries, or its seeds name
     * many absent hosts of the local subnet, whose datagrams stay in the buffer while ARP fails. In that case, raise {@code sendBufferLength}.
     */
    PACKETS_BACK_PRESSURED("packets back-pressured"),
    /** Datagrams not sent because there is no route, a filter rejects them, or the interface is down. */
    PACKETS_FAILED("packets refused by the operating system"),
    /** Datagrams dropped because they exceed {@code maxPacketLength}. Use the same value on all nodes. */
    PACKETS_OVERLONG("packets received over-long"),
    /** Errors while receiving datagrams, such as ICMP reports of a closed port. */
    RECEIVE_ERRORS("errors on receipt of packets"),
    /** Messages sent and received over TCP. Queued messages count as sent, and the byte counts exclude framing. */
    MESSAGES_SENT("messages sent"),
    /** The same in bytes. */
    MESSAGE_BYTES_SENT("message bytes sent"),
    /** The same, received and handed on. */
    MESSAGES_RECEIVED("messages received"),
    /** The same, received, in bytes. */
    MESSAGE_BYTES_RECEIVED("message bytes received"),
    /** TCP messages not sent because the limit on queued bytes, memory or connections was reached. */
    MESSAGES_BACK_PRESSURED("messages back-pressured"),
    /** Bytes still queued when a connection ended, including framing. Bytes lost inside the network are not counted. */
    MESSAGE_BYTES_LOST("message bytes lost with their connection"),
    /** Sends to a host name that is not resolved or to an unreachable address family, and failed name resolutions. */
    SENDS_UNRESOLVED("sends without a resolved destination"),
    /** The same, by look-ups. */
    RESOLVE_FAILURES("failed resolutions"),
    /** TCP connections that this node opened, that peers opened, and that ended for any reason. */
    CONNECTIONS_OPENED("connections opened"),
    /** The same, begun by others. */
    CONNECTIONS_ACCEPTED("connections accepted"),
    /** The same, ended. */
    CONNECTIONS_CLOSED("connections closed"),
    /** Connections that were refused, unreachable or reset. */
    CONNECTIONS_FAILED("connections failed"),
    /** Connections that did not open, make progress or complete a message in time. */
    CONNECTIONS_TIMED_OUT("connections timed out"),
    /** Connections rejected or evicted because the connection limit was reached. */
    CONNECTIONS_REFUSED("connections refused, too many"),
    /** Connections from programs that do not speak this protocol. */
    STRANGERS_REFUSED("connections of strangers"),
    /** Incoming messages that exceed {@code maxReliableLength} or {@code memoryLength}. Each closes its connection. */
    FRAMES_TOO_LONG("messages announced over-long"),
    /** The same, without memory for them. */
    FRAMES_OUT_OF_MEMORY("messages over the memory for incoming ones"),
    /** Failures to accept a connection, often because too many files are open. Each pauses accepting for a second. */
    ACCEPT_ERRORS("errors on accepting"),
    /** Errors thrown by the NIO selector. */
    SELECT_ERRORS("errors on waiting"),
    /** Errors while closing a socket. They need no action. */
    CLOSE_ERRORS("errors on closing"),
    /** Idle connections of peers that were closed to make room for others. If it keeps rising, a higher {@code maxIncoming} avoids delays. */
    CONNECTIONS_RETIRED("connections retired");

    private final String label;

    UdpCounter(final String label) {
        this.label = label;
    }

    @Override
    public String label() {
        return label;
    }
}
