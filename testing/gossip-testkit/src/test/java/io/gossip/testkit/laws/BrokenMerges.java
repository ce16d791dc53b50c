package io.gossip.testkit.laws;

import java.util.Set;
import java.util.TreeSet;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Provide;

/** Merge functions with one mistake each, as laws to be run. */
final class BrokenMerges {
    private BrokenMerges() {}

    abstract static class Laws implements ValueMergeLaws<Integer> {
        @Override
        @Provide
        public Arbitrary<Integer> values() {
            return Arbitraries.integers().between(0, 100);
        }
    }

    /** Takes what came last. */
    static final class LastWins extends Laws {
        @Override
        public Integer merge(final Integer a, final Integer b) {
            return b;
        }
    }

    /** Counts again what arrives again. */
    static final class Sum extends Laws {
        @Override
        public Integer merge(final Integer a, final Integer b) {
            return a + b;
        }
    }

    /** Depends on which two are merged first. */
    static final class Mean extends Laws {
        @Override
        public Integer merge(final Integer a, final Integer b) {
            return (a + b) / 2;
        }
    }

    /** Empties its second argument. */
    static final class Draining extends InPlace {
        @Override
        public Set<Integer> merge(final Set<Integer> a, final Set<Integer> b) {
            final Set<Integer> union = new TreeSet<>(a);
            union.addAll(b);
            b.clear();
            return union;
        }
    }

    /** Adds to the first one in place. */
    static class InPlace implements ValueMergeLaws<Set<Integer>> {
        @Override
        public Set<Integer> merge(final Set<Integer> a, final Set<Integer> b) {
            a.addAll(b);
            return a;
        }

        @Override
        @Provide
        public Arbitrary<Set<Integer>> values() {
            return Arbitraries.integers().between(0, 9).set().ofMaxSize(3).map(TreeSet::new);
        }
    }

    /** A mutable value without {@code toString} or {@code hashCode}. */
    static final class Quote {
        long price;

        Quote(final long price) {
            this.price = price;
        }
    }

    /** Overwrites its first argument, whose text does not show that. */
    static class Overwriting implements ValueMergeLaws<Quote> {
        @Override
        public Quote merge(final Quote a, final Quote b) {
            a.price = b.price;
            return a;
        }

        @Override
        public boolean isSame(final Quote a, final Quote b) {
            return a.price == b.price;
        }

        @Override
        @Provide
        public Arbitrary<Quote> values() {
            return Arbitraries.longs().map(Quote::new);
        }
    }
}
