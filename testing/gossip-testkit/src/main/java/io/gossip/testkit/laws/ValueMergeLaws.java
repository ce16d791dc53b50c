package io.gossip.testkit.laws;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/**
 * Property tests for a merge function, which ensure that all nodes reach the same result regardless of order and duplicates. Use it
 * as in {@code class OfferTest implements ValueMergeLaws<Offer>}. A function that obeys these laws is the join of a semilattice, as
 * in CRDTs.
 *
 * @param <T> type of the value
 */
public interface ValueMergeLaws<T> extends ValueSubject<T> {
    /**
     * The function under test.
     *
     * @param a a value
     * @param b another value, or the same
     * @return the merged value
     */
    T merge(T a, T b);

    /** {@return one to six of the values} */
    @Provide
    default Arbitrary<List<T>> severalValues() {
        return values().list().ofMinSize(1).ofMaxSize(6);
    }

    /** It does not matter which of two came first. */
    @Property
    default void mergeIsCommutative(@ForAll("values") final T a, @ForAll("values") final T b) {
        Counterexample.check(
                "mergeIsCommutative", List.of(toJava(a), toJava(b)), () -> assertSame(merge(a, b), merge(b, a)));
    }

    /** It does not matter which two of three are merged first. */
    @Property
    default void mergeIsAssociative(
            @ForAll("values") final T a, @ForAll("values") final T b, @ForAll("values") final T c) {
        Counterexample.check(
                "mergeIsAssociative",
                List.of(toJava(a), toJava(b), toJava(c)),
                () -> assertSame(merge(merge(a, b), c), merge(a, merge(b, c))));
    }

    /** A value merged with itself stays as it is. */
    @Property
    default void mergeIsIdempotent(@ForAll("values") final T value) {
        Counterexample.check("mergeIsIdempotent", List.of(toJava(value)), () -> assertSame(value, merge(value, value)));
    }

    /** Merging a result with one of its inputs does not change it. */
    @Property
    default void mergeAgainChangesNothing(@ForAll("values") final T a, @ForAll("values") final T b) {
        Counterexample.check("mergeAgainChangesNothing", List.of(toJava(a), toJava(b)), () -> {
            final T merged = merge(a, b);
            assertSame(merged, merge(merged, a));
            assertSame(merged, merge(b, merged));
        });
    }

    /** Reordering and repeating the inputs does not change the result. */
    @Property
    default void mergeIgnoresOrderAndRepetition(
            @ForAll("severalValues") final List<T> values, @ForAll final int shuffle) {
        final List<String> arguments =
                List.of(CollectionExpression.listOf(values, this::toJava), String.valueOf(shuffle));
        Counterexample.check("mergeIgnoresOrderAndRepetition", arguments, () -> {
            final List<T> another = new ArrayList<>(values);
            final Random random = new Random(shuffle);
            another.add(values.get(random.nextInt(values.size())));
            Collections.shuffle(another, random);
            assertSame(mergeAll(values), mergeAll(another));
        });
    }

    /**
     * A merge does not modify its arguments, which other code may still read. The full check needs a {@link #toJava} that shows the whole value.
     * Without one, it detects only a modification that changes the result of {@link #isSame} for the two arguments.
     */
    @Property
    default void mergeLeavesItsArguments(@ForAll("values") final T a, @ForAll("values") final T b) {
        final String before = toJava(a) + ", " + toJava(b);
        Counterexample.check("mergeLeavesItsArguments", List.of(before), () -> {
            final boolean wereSame = isSame(a, b);
            // Comparing may fill a cache that the text shows.
            final String compared = toJava(a) + ", " + toJava(b);
            merge(a, b);
            assertEquals(compared, toJava(a) + ", " + toJava(b));
            assertEquals(wereSame, isSame(a, b), "the merge has changed whether its arguments are the same");
        });
    }

    private T mergeAll(final List<T> values) {
        T merged = values.get(0);
        for (final T value : values.subList(1, values.size())) {
            merged = merge(merged, value);
        }
        return merged;
    }

    private void assertSame(final T expected, final T actual) {
        assertTrue(isSame(expected, actual), () -> toJava(expected) + " is not " + toJava(actual));
    }
}
