package io.gossip.testkit.laws;

import java.util.Objects;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Provide;

/**
 * Supplies the values for property tests. One test class can implement both {@link CodecLaws} and {@link ValueMergeLaws}.
 *
 * @param <T> type of the value
 */
public interface ValueSubject<T> {
    /** {@return values the application may write} */
    @Provide
    Arbitrary<T> values();

    /** {@return whether two values are the same to the application} */
    default boolean isSame(final T a, final T b) {
        return Objects.deepEquals(a, b);
    }

    /**
     * Prints a value for the test method that a failing law shows. That method can be pasted into the test class without new imports.
     *
     * <p>The default handles primitives, strings, big numbers, enums, {@link io.gossip.NodeId}, {@link java.util.UUID},
     * {@link java.net.URI} and the values of {@code java.time}, as well as records, arrays, optionals, collections and maps of these.
     * For any other type, and for a sorted collection with a comparator, it prints a placeholder that asks you to override this method.
     *
     * @param value the value to print
     * @return a Java expression that creates an equal value
     */
    default String toJava(final T value) {
        return JavaExpression.in(getClass()).of(value);
    }
}
