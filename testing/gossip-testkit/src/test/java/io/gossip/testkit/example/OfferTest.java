package io.gossip.testkit.example;

import io.gossip.ValueCodec;
import io.gossip.testkit.Texts;
import io.gossip.testkit.laws.CodecLaws;
import io.gossip.testkit.laws.ValueMergeLaws;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

class OfferTest implements CodecLaws<Offer>, ValueMergeLaws<Offer> {
    @Override
    public ValueCodec<Offer> codec() {
        return Offer.CODEC;
    }

    @Override
    public Offer merge(final Offer a, final Offer b) {
        return a.orCheaper(b);
    }

    @Override
    public Arbitrary<Offer> values() {
        return Combinators.combine(Arbitraries.longs().between(0, 3), Texts.any())
                .as(Offer::new);
    }
}
