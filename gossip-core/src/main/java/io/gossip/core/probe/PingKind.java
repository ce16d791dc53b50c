package io.gossip.core.probe;

/**
 * Identifies the component that sent a ping. An ack echoes only the sequence number, so the kind is encoded in its upper bits.
 *
 * <pre>
 *   31 30 29 28 ... 0
 *    0  0  number       PROBE
 *    0  1  0  number    REQUEST
 *    0  1  1  number    ARRIVAL
 *    1  0  0  number    RELAY
 *    1  0  1  number    TRANSFER
 *    1  1  number       CHECK
 * </pre>
 */
public enum PingKind {
    /** Sent by the {@link Prober}. */
    PROBE(0b00, 2),
    /** Sent by the {@link Pinger} and the {@link DownReportTracker}. */
    REQUEST(0b010, 3),
    /** Sent by the {@link AddressValidator}. Receivers treat this kind specially, so its bits must not change between releases. */
    ARRIVAL(0b011, 3),
    /** Sent by the {@link Responder} on behalf of another member. */
    RELAY(0b100, 3),
    /** Ends a bulk message, or probes for its loss. */
    TRANSFER(0b101, 3),
    /** Sent by the {@link CheckPinger}. */
    CHECK(0b11, 2);

    private static final int MOST_BITS = 3;
    /** By the upper three bits. */
    private static final PingKind[] BY_BITS = {PROBE, PROBE, REQUEST, ARRIVAL, RELAY, TRANSFER, CHECK, CHECK};

    private final int prefix;
    private final int prefixLength;

    PingKind(final int bits, final int prefixLength) {
        this.prefix = bits << (Integer.SIZE - prefixLength);
        this.prefixLength = prefixLength;
    }

    /** Returns the kind that a sequence number encodes. */
    public static PingKind of(final int number) {
        return BY_BITS[number >>> (Integer.SIZE - MOST_BITS)];
    }

    /** Returns a sequence number of this kind with the given lower bits. */
    public int number(final int lowerBits) {
        return prefix | (lowerBits & (-1 >>> prefixLength));
    }

    /** Returns whether {@code number} is at or after {@code first}, allowing for wrap-around. */
    boolean isSince(final int number, final int first) {
        return (number - first) << prefixLength >= 0;
    }
}
