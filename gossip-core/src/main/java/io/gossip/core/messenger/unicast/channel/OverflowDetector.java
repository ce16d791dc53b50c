package io.gossip.core.messenger.unicast.channel;

/**
 * Detects that a {@link Channel} overflows a queue of the network. A delay alone may be jitter or a longer path, and scattered losses may be
 * random. So the letters must be delayed, and a large share of them lost. Protocol thread only.
 */
final class OverflowDetector {
    /** The loss rate at which an overflow begins. A random loss of 10 % in each direction stays below it. */
    private static final double START_SHARE = 0.25;

    /** The loss rate at which an overflow ends. Without this hysteresis, a channel would settle at the higher rate. */
    private static final double END_SHARE = 0.15;

    /** The share is a moving average over about this many bytes. That is a whole default burst, whose losses are detected together. */
    private static final double AVERAGED_LENGTH = 512_000;

    /** The loss of a few datagrams proves nothing on a new channel. */
    private static final int TOLERATED_LENGTH = 8_000;

    private final LossTimeout roundTrips;
    private double sent;
    private double lost;
    private boolean isLosing;

    OverflowDetector(final LossTimeout roundTrips) {
        this.roundTrips = roundTrips;
    }

    void onSent(final int bytes) {
        final double weight = AVERAGED_LENGTH / (AVERAGED_LENGTH + bytes);
        sent = sent * weight + bytes;
        lost *= weight;
        isLosing = isLosing && lost > END_SHARE * sent;
    }

    void onLost(final long bytes) {
        if (roundTrips.isDelayed()) {
            lost += (double) bytes;
            isLosing = isLosing || lost > START_SHARE * sent + TOLERATED_LENGTH;
        }
    }

    boolean isOverflowing() {
        return isLosing && roundTrips.isDelayed();
    }
}
