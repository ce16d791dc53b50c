package io.gossip.testkit.laws;

import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prints collections and maps for {@link JavaExpression}. A public class of the JDK is created as that class and in the same order,
 * because the merge under test may modify it or depend on its order. Other classes are printed by their interface.
 */
final class CollectionExpression {
    private static final Pattern EXPECTED_CLASS = Pattern.compile(" != class (\\S+)$");

    private final JavaExpression printer;

    CollectionExpression(final JavaExpression printer) {
        this.printer = printer;
    }

    /** {@return an expression for a list of the elements, each of which is printed by the function} */
    static <T> String listOf(final Collection<T> elements, final Function<? super T, String> toJava) {
        final String factory;
        if (isAmbiguousAsVarargs(elements)) {
            factory = "java.util.Collections.singletonList";
        } else {
            factory = elements.stream().anyMatch(Objects::isNull) ? "java.util.Arrays.asList" : "java.util.List.of";
        }
        return call(factory, elements.stream().map(toJava));
    }

    String of(final Collection<?> collection) {
        if (collection instanceof EnumSet<?> constants) {
            return collection.isEmpty()
                    ? ofEmpty(constants)
                    : call("java.util.EnumSet.of", collection.stream().map(printer::of));
        }
        if ((collection instanceof SortedSet<?> sorted && sorted.comparator() != null)
                || (collection instanceof PriorityQueue<?> queue && queue.comparator() != null)) {
            return printer.placeholder(collection);
        }
        final String list = listOf(collection, printer::of);
        if (hasCopyConstructor(collection, Collection.class)) {
            return "new " + printer.nameOf(collection.getClass()) + "<>(" + list + ")";
        } else if (collection instanceof SortedSet<?>) {
            return "new java.util.TreeSet<>(" + list + ")";
        } else if (collection instanceof Set<?>) {
            return isAmbiguousAsVarargs(collection) || collection.stream().anyMatch(Objects::isNull)
                    ? "new java.util.LinkedHashSet<>(" + list + ")"
                    : call("java.util.Set.of", collection.stream().map(printer::of));
        }
        return list;
    }

    String of(final Map<?, ?> map) {
        if (map instanceof EnumMap<?, ?> byConstant && map.isEmpty()) {
            return ofEmpty(byConstant);
        }
        if (map instanceof SortedMap<?, ?> sorted && sorted.comparator() != null) {
            return printer.placeholder(map);
        }
        final String entries = entriesOf(map);
        if (hasCopyConstructor(map, Map.class)) {
            return "new " + printer.nameOf(map.getClass()) + "<>(" + entries + ")";
        }
        return map instanceof SortedMap<?, ?> ? "new java.util.TreeMap<>(" + entries + ")" : entries;
    }

    private String entriesOf(final Map<?, ?> map) {
        final List<String> pairs = map.entrySet().stream()
                .map(entry -> printer.of(entry.getKey()) + ", " + printer.of(entry.getValue()))
                .toList();
        final boolean hasNull =
                map.entrySet().stream().anyMatch(entry -> entry.getKey() == null || entry.getValue() == null);
        // Map.ofEntries rejects null and does not keep the order.
        if (hasNull || (map instanceof LinkedHashMap<?, ?> && map.size() > 1)) {
            return pairs.stream()
                    .map(pair -> "put(" + pair + "); ")
                    .collect(Collectors.joining("", "new java.util.LinkedHashMap<>() {{ ", "}}"));
        }
        return call("java.util.Map.ofEntries", pairs.stream().map(pair -> "java.util.Map.entry(" + pair + ")"));
    }

    private static String call(final String method, final Stream<String> arguments) {
        return arguments.collect(Collectors.joining(", ", method + "(", ")"));
    }

    /** A varargs method would take a lone null or array for the whole argument list. */
    private static boolean isAmbiguousAsVarargs(final Collection<?> elements) {
        return elements.size() == 1
                && elements.stream().allMatch(element -> element == null || element instanceof Object[]);
    }

    private static boolean hasCopyConstructor(final Object container, final Class<?> source) {
        final Class<?> type = container.getClass();
        return type.getPackageName().startsWith("java.util")
                && Modifier.isPublic(type.getModifiers())
                && Stream.of(type.getConstructors())
                        .anyMatch(constructor -> constructor.getParameterCount() == 1
                                && constructor.getParameterTypes()[0] == source);
    }

    /** An empty set has no accessor for its enum class, but its complement holds all the constants. */
    private String ofEmpty(final EnumSet<?> set) {
        final Set<? extends Enum<?>> all = EnumSet.complementOf(set);
        return all.isEmpty()
                ? printer.placeholder(set)
                : "java.util.EnumSet.noneOf("
                        + printer.nameOf(all.iterator().next().getDeclaringClass()) + ".class)";
    }

    /** An empty map reveals its enum class only in the message with which it rejects a key of another class. */
    @SuppressWarnings("unchecked")
    private String ofEmpty(final EnumMap<?, ?> map) {
        try {
            ((Map<Object, Object>) (Map<?, ?>) map.clone()).put(ForeignKey.INSTANCE, "");
        } catch (final ClassCastException e) {
            final Matcher keyClass = EXPECTED_CLASS.matcher(String.valueOf(e.getMessage()));
            if (keyClass.find()) {
                return "new java.util.EnumMap<>(" + keyClass.group(1).replace('$', '.') + ".class)";
            }
        }
        return printer.placeholder(map);
    }

    private enum ForeignKey {
        INSTANCE
    }
}
