package io.gossip.testkit.example;

import io.gossip.ValueCodec;
import io.gossip.testkit.Texts;
import io.gossip.testkit.laws.CodecLaws;
import io.gossip.testkit.laws.ValueMergeLaws;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

class SettingTest implements CodecLaws<Setting>, ValueMergeLaws<Setting> {
    @Override
    public ValueCodec<Setting> codec() {
        return Setting.CODEC;
    }

    @Override
    public Setting merge(final Setting a, final Setting b) {
        return a.merge(b);
    }

    @Override
    public Arbitrary<Setting> values() {
        return Combinators.combine(Arbitraries.longs().between(0, 3), Texts.any())
                .as(Setting::new);
    }
}
