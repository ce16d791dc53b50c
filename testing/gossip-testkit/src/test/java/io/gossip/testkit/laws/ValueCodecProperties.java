package io.gossip.testkit.laws;

import io.gossip.NodeStatus;
import io.gossip.ValueCodec;
import java.math.BigInteger;
import java.time.Instant;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Group;
import net.jqwik.api.Provide;

/** Those of {@link ValueCodec} that no key has of its own. */
@SuppressWarnings("ClassCanBeStatic") // jqwik finds no others
class ValueCodecProperties {
    @Group
    class Float64 implements CodecLaws<Double> {
        @Override
        public ValueCodec<Double> codec() {
            return ValueCodec.float64();
        }

        @Override
        @Provide
        public Arbitrary<Double> values() {
            return Arbitraries.oneOf(Arbitraries.doubles(), Arbitraries.of(Double.NaN, Double.NEGATIVE_INFINITY));
        }
    }

    @Group
    class Bool implements CodecLaws<Boolean> {
        @Override
        public ValueCodec<Boolean> codec() {
            return ValueCodec.bool();
        }

        @Override
        @Provide
        public Arbitrary<Boolean> values() {
            return Arbitraries.of(true, false);
        }
    }

    @Group
    class Time implements CodecLaws<Instant> {
        @Override
        public ValueCodec<Instant> codec() {
            return ValueCodec.instant();
        }

        @Override
        @Provide
        public Arbitrary<Instant> values() {
            return Combinators.combine(
                            Arbitraries.longs().between(Instant.MIN.getEpochSecond(), Instant.MAX.getEpochSecond()),
                            Arbitraries.integers().between(0, 999_999_999))
                    .as(Instant::ofEpochSecond);
        }
    }

    @Group
    class Constant implements CodecLaws<NodeStatus> {
        @Override
        public ValueCodec<NodeStatus> codec() {
            return ValueCodec.ofEnum(NodeStatus.class);
        }

        @Override
        @Provide
        public Arbitrary<NodeStatus> values() {
            return Arbitraries.of(NodeStatus.class);
        }
    }

    @Group
    class Binary implements CodecLaws<BigInteger> {
        @Override
        public ValueCodec<BigInteger> codec() {
            return ValueCodec.binary(BigInteger::toByteArray, BigInteger::new);
        }

        @Override
        @Provide
        public Arbitrary<BigInteger> values() {
            return Arbitraries.bigIntegers();
        }
    }

    @Group
    class Text implements CodecLaws<BigInteger> {
        @Override
        public ValueCodec<BigInteger> codec() {
            return ValueCodec.text(BigInteger::toString, BigInteger::new);
        }

        @Override
        @Provide
        public Arbitrary<BigInteger> values() {
            return Arbitraries.bigIntegers();
        }
    }
}
