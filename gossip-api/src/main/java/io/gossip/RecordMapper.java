package io.gossip;

import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.time.temporal.Temporal;
import java.time.temporal.TemporalAmount;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Converts records to maps, keyed by component name. */
final class RecordMapper {
    /** Records that have no annotation, because Jackson already serializes them this way, and as strings when they are map keys. */
    private static final List<Class<?>> UNANNOTATED_RECORDS =
            List.of(NodeAddress.class, Generation.class, Incarnation.class);

    /** The types whose string form is complete. */
    private static final List<Class<?>> TEXTS = List.of(
            NodeId.class,
            StoreKey.class,
            Topic.class,
            QuorumProvider.class,
            Temporal.class,
            TemporalAmount.class,
            Path.class);

    private static final Package OURS = RecordMapper.class.getPackage();

    private RecordMapper() {}

    /** Converts a record. */
    static Map<String, Object> ofRecord(final Object data) {
        final RecordComponent[] components = data.getClass().getRecordComponents();
        if (components == null) {
            throw new GossipException("only records can be converted to a map, class="
                    + data.getClass().getName() + ": override toMap()");
        }
        final Map<String, Object> map = new LinkedHashMap<>();
        if (data instanceof GossipEvent) {
            map.put("event", data.getClass().getSimpleName());
        }
        for (final RecordComponent component : components) {
            map.put(component.getName(), of(valueOf(component, data)));
        }
        return map;
    }

    private static Object valueOf(final RecordComponent component, final Object data) {
        try {
            return component.getAccessor().invoke(data);
        } catch (final ReflectiveOperationException e) {
            throw new GossipException("component cannot be read, component=" + component, e);
        }
    }

    private static Object of(final Object value) {
        if (value instanceof final PlainData data) {
            return data.toMap();
        }
        if (isOne(UNANNOTATED_RECORDS, value)) {
            return ofRecord(value);
        }
        if (value instanceof final Optional<?> optional) {
            return of(optional.orElse(null));
        }
        if (value instanceof final OptionalLong optional) {
            return optional.isPresent() ? optional.getAsLong() : null;
        }
        if (value instanceof final Map<?, ?> map) {
            final Map<String, Object> plain = new LinkedHashMap<>();
            map.forEach((key, element) -> plain.put(String.valueOf(key), of(element)));
            return plain;
        }
        if (value instanceof final Collection<?> elements) {
            final List<Object> plain = new ArrayList<>();
            elements.forEach(element -> plain.add(of(element)));
            return plain;
        }
        if (value instanceof final GossipException error) {
            return error.getMessage();
        }
        // The application's types may have their own Jackson annotations.
        if (value instanceof final Enum<?> constant
                && constant.getDeclaringClass().getPackage() == OURS) {
            return constant.name();
        }
        return isOne(TEXTS, value) ? value.toString() : value;
    }

    private static boolean isOne(final List<Class<?>> types, final Object value) {
        return types.stream().anyMatch(type -> type.isInstance(value));
    }
}
