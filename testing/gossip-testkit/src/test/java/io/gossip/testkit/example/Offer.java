package io.gossip.testkit.example;

import io.gossip.ValueCodec;

/** The best offer that a node has seen. Each node publishes its own, and readers merge them. */
record Offer(long cents, String shop) {
    static final ValueCodec<Offer> CODEC = ValueCodec.text(offer -> offer.cents() + " " + offer.shop(), Offer::parse);

    private static Offer parse(final String text) {
        final int end = text.indexOf(' ');
        return new Offer(Long.parseLong(text.substring(0, end)), text.substring(end + 1));
    }

    /** Returns the cheaper offer. The name breaks a tie, so that the order of the two does not matter. */
    Offer orCheaper(final Offer other) {
        final int byPrice = Long.compare(cents, other.cents);
        return (byPrice == 0 ? shop.compareTo(other.shop) : byPrice) <= 0 ? this : other;
    }
}
