package io.gossip.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.ParameterizedType;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CollidingNamesTest {
    /** A hash map searches keys of one hash code in logarithmic time only if they are comparable, which a StoreKey is not. */
    @ParameterizedTest
    @ValueSource(classes = {Expiries.class, SelfBatch.class, CellIndex.class})
    void shouldIndexKeysByTheirComparableNames(final Class<?> type) {
        assertEquals(
                List.of(String.class),
                Stream.of(type.getDeclaredFields())
                        .filter(field -> Map.class.isAssignableFrom(field.getType()))
                        .map(field -> ((ParameterizedType) field.getGenericType()).getActualTypeArguments()[0])
                        .toList());
    }
}
