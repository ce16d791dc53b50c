package io.gossip.store;

/** The pause of a writer that has lost a race. It lets the winner write several times while the record is in its cache. */
final class Backoff {
    /** The shortest useful pause, in spin-wait hints. */
    static final int MIN_SPINS = 64;

    private Backoff() {}

    static void spin(final int spins) {
        for (int i = 0; i < spins; i++) {
            Thread.onSpinWait();
        }
    }
}
