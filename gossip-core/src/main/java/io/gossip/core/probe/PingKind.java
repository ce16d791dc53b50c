package io.gossip.core.probe;

/**
 * Whose ping it is. All that comes back with an ack is the ping's number, so its upper bits tell.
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
    /** Of the {@link Prober}. */
    PROBE(0b00, 2),
    /** Of the {@link Pinger}. */
    REQUEST(0b010, 3),
    /** Of the {@link AddressValidator}. Whoever is asked answers these in another way, so their bits are the same in all releases. */
    ARRIVAL(0b011, 3),
    /** Of the {@link Responder}, in the stead of somebody else. */
    RELAY(0b100, 3),
    /** Ends a bulk message, or probes for its loss. */
    TRANSFER(0b101, 3),
    /** Of the {@link CheckPinger}. */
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

    /** @return the kind of the ping that has that number */
    public static PingKind of(final int number) {
        return BY_BITS[number >>> (Integer.SIZE - MOST_BITS)];
    }

    /** @return the number of this kind with the lower bits of that one */
    public int number(final int lowerBits) {
        return prefix | (lowerBits & (-1 >>> prefixLength));
    }

    /** @return whether one number of this kind is not before another: they begin anew some time, so the way round the circle counts */
    boolean isSince(final int number, final int first) {
        return (number - first) << prefixLength >= 0;
    }
}
