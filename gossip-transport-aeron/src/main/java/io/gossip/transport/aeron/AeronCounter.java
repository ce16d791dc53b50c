package io.gossip.transport.aeron;

import io.gossip.spi.LabelledCounters;

/** What an {@link AeronTransport} counts. Packets go over the best-effort lane, messages over the reliable one. */
public enum AeronCounter implements LabelledCounters.Labelled {
    /** Best-effort packets published or queued until their publication connects, and those received. Bytes exclude headers. */
    PACKETS_SENT("packets sent"),
    /** The same in bytes. */
    PACKET_BYTES_SENT("packet bytes sent"),
    /** The same, received and handed on. */
    PACKETS_RECEIVED("packets received"),
    /** The same, received, in bytes. */
    PACKET_BYTES_RECEIVED("packet bytes received"),
    /** Packets refused because the peer is not reading, is not connected yet, or is sent too many at once. */
    PACKETS_BACK_PRESSURED("packets back-pressured"),
    /** Queued packets dropped because the publication did not connect in time, or the driver was lost. */
    PACKET_BYTES_DROPPED("packet bytes dropped before a receiver was found"),
    /** Packets dropped because their sender has a larger {@code maxPacketLength}. Use the same value on all nodes. */
    PACKETS_OVERLONG("packets received over-long"),
    /** Reliable messages published or queued, and those received. Bytes exclude headers. */
    MESSAGES_SENT("messages sent"),
    /** The same in bytes. */
    MESSAGE_BYTES_SENT("message bytes sent"),
    /** The same, received and handed on. */
    MESSAGES_RECEIVED("messages received"),
    /** The same, received, in bytes. */
    MESSAGE_BYTES_RECEIVED("message bytes received"),
    /** Messages refused because {@code queueLength}, {@code memoryLength} or {@code maxPublications} was reached. */
    MESSAGES_BACK_PRESSURED("messages back-pressured"),
    /** Bytes, with headers, still queued when a publication was closed. Losses inside Aeron are not included. */
    MESSAGE_BYTES_LOST("message bytes lost with their publication"),
    /** Incomplete messages: the sender, the receiver or a driver stopped between two fragments. */
    MESSAGES_TORN("messages received torn"),
    /** Incoming messages dropped for exceeding {@code maxReliableLength}, {@code memoryLength} or {@code messageTimeoutMs}. */
    MESSAGES_OVERLONG("messages announced over-long"),
    /** The same, without memory for them. */
    MESSAGES_OUT_OF_MEMORY("messages over the memory for incoming ones"),
    /** The same, not complete in time. */
    MESSAGES_TIMED_OUT("messages received timed out"),
    /** Fragments that do not belong to this protocol. Check whether another application uses the same port and stream ids. */
    STRANGERS_REFUSED("pieces of strangers"),
    /** Host names that are unknown or not resolved yet, and addresses of an IP version that the bind address cannot reach. */
    SENDS_UNRESOLVED("sends without a resolved destination"),
    /** The same, by look-ups. */
    RESOLVE_FAILURES("failed resolutions"),
    /** Sends refused while the node was reconnecting to a driver. */
    SENDS_WITHOUT_DRIVER("sends without a driver"),
    /** Publications from this node to peers: all that were opened, those over IPC, and those closed. */
    PUBLICATIONS_OPENED("publications opened"),
    /** The same, to nodes that share the driver, over its memory. */
    PUBLICATIONS_NEAR("publications over the driver's memory"),
    /** The same, ended. */
    PUBLICATIONS_CLOSED("publications closed"),
    /** The driver has run out of space or file descriptors, or has died. The log has Aeron's message. */
    PUBLICATIONS_FAILED("publications refused by the driver"),
    /** Publications closed after {@code connectTimeoutMs} or {@code stallTimeoutMs}. */
    PUBLICATIONS_TIMED_OUT("publications timed out"),
    /** Publications whose peer stopped sending status messages. */
    PUBLICATIONS_DISCONNECTED("publications disconnected"),
    /** Publications from peers that connected, and those that ended, timed out or were lost with the driver. */
    IMAGES_AVAILABLE("images available"),
    /** The same, ended, silent or lost with the driver. */
    IMAGES_UNAVAILABLE("images unavailable"),
    /** The driver died, or timed out this node's client. */
    DRIVERS_LOST("drivers lost"),
    /** Connections to a driver, including the first. */
    DRIVERS_CONNECTED("drivers connected"),
    /** Failed attempts to find or start a driver. The node keeps retrying. */
    DRIVER_CONNECTS_FAILED("connects to a driver failed"),
    /** Errors of the transport's own client or of an embedded driver. The log has their text. */
    DRIVER_ERRORS("errors of Aeron"),
    /** The bind address was in use when the node tried to listen on it. */
    BIND_FAILURES("endpoints refused by the driver"),
    /** Connections started to detect the exit of a peer. */
    TCP_CONNECTS("TCP connects"),
    /** The TCP port is taken, or a socket could not be created. Exits are then detected only by timeout. */
    TCP_ERRORS("TCP errors"),
    /** Publications with long terms that this node has used for large transfers to remote regions. */
    PUBLICATIONS_WIDENED("publications widened"),
    /** Attempts to widen a publication from or to this node that its limit or a lack of shared memory prevented. The transfer is slower. */
    WIDENINGS_REFUSED("widenings refused");

    private final String label;

    AeronCounter(final String label) {
        this.label = label;
    }

    @Override
    public String label() {
        return label;
    }
}
