package io.gossip.testkit.laws;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Does what a user does: lets a law fail, pastes the printed method into a test class that has no imports, compiles it and runs it.
 * The pasted method must pass a value to the merge that equals the original.
 */
@Tag("long")
class PastedCounterexampleTest {
    /** On each line a type, and an expression for a value of it. */
    private static final List<String> CASES = """
            NodeId | NodeId.of("a\\"\\u00e9")
            Instant | Instant.EPOCH
            List<Instant> | List.of(Instant.MIN, Instant.MAX, Instant.ofEpochSecond(-1, 1))
            Duration | Duration.ofSeconds(1)
            List<Duration> | List.of(Duration.ofSeconds(Long.MIN_VALUE), Duration.ofSeconds(Long.MAX_VALUE, 999_999_999))
            List<Duration> | List.of(Duration.ZERO, Duration.ofNanos(-1), Duration.ofMillis(-60_500))
            UUID | new UUID(-1, 1)
            java.net.URI | java.net.URI.create("urn:a:b")
            List<Object> | List.of(LocalDate.MAX, LocalTime.NOON, LocalDateTime.MIN, OffsetDateTime.MAX, OffsetTime.MIN)
            List<Object> | List.of(Year.of(12_345), YearMonth.of(12_345, 1), MonthDay.of(2, 29), Period.of(-1, 2, 3))
            List<Object> | List.of(ZoneOffset.UTC, ZoneId.of("Asia/Tokyo"), Instant.EPOCH.atZone(ZoneId.of("Asia/Tokyo")))
            DayOfWeek | DayOfWeek.MONDAY
            NodeStatus | NodeStatus.UP
            Color | Color.WITH_BODY
            String | "\\\\u0041 \\\\\\u00e9 \\ud800 \\n\\r\\0 */ '"
            List<Character> | List.of('\\'', '"', '\\\\', '\\n', '\\u2028')
            List<Number> | List.of((byte) -1, (short) 2, Integer.MIN_VALUE, Long.MIN_VALUE, -0.0, Float.NaN, 1e-40f)
            List<Number> | List.of(new java.math.BigDecimal("1.0E+3"), java.math.BigInteger.TEN)
            Byte | (byte) 1
            String | null
            byte[] | new byte[] {-1, 2}
            Object[] | new Object[] {(byte) 1, null}
            Instant[][] | new Instant[][] {{Instant.EPOCH}, {}}
            Optional<Set<UUID>> | Optional.of(Set.of(new UUID(0, 1)))
            Optional<NodeId> | Optional.empty()
            ArrayList<String> | new ArrayList<>(Collections.singletonList(null))
            LinkedList<Long> | new LinkedList<>(Arrays.asList(1L, null))
            Set<String> | Collections.singleton(null)
            LinkedHashSet<Integer> | new LinkedHashSet<>(List.of(5, 3, 9, 1, 7))
            TreeSet<NodeId> | new TreeSet<>()
            SortedSet<NodeId> | Collections.unmodifiableSortedSet(new TreeSet<>(NodeId.named("a", "b")))
            EnumSet<Color> | EnumSet.noneOf(Color.class)
            EnumSet<Color> | EnumSet.allOf(Color.class)
            EnumMap<Color, Long> | new EnumMap<>(Color.class)
            EnumMap<Color, Long> | new EnumMap<>(Map.of(Color.RED, 1L))
            Map<NodeId, List<Instant>> | Map.of(NodeId.of("b"), List.of(Instant.EPOCH))
            HashMap<String, Long> | new HashMap<>(Collections.singletonMap(null, null))
            LinkedHashMap<Integer, Set<Color>> | descending(Set.of(Color.RED))
            List<Map<Integer, Map<Integer, Long>>> | new ArrayList<>(List.of(descending(descending(1L))))
            java.util.concurrent.ConcurrentMap<UUID, Long> | new java.util.concurrent.ConcurrentHashMap<>()
            Map.Entry<NodeId, Long> | Map.entry(NodeId.of("a"), 1L)
            Generation | new Generation(1, 2)
            Stamped<Set<NodeId>> | new Stamped<>(Instant.EPOCH, new HashSet<>(NodeId.named("a")))
            Stamped<Map<Integer, Color>> | new Stamped<>(null, descending(Color.RED))
            """.lines().toList();

    /** The user's types, and the superclass of each test class. Its merge fails and reports whether it got the original value. */
    private static final String TYPES = """
            import io.gossip.*;
            import java.time.*;
            import java.util.*;

            enum Color { RED, WITH_BODY {} }

            record Stamped<V>(Instant time, V value) {}

            abstract class Laws<T> implements io.gossip.testkit.laws.ValueMergeLaws<T> {
                abstract T original();

                static <V> LinkedHashMap<Integer, V> descending(V value) {
                    LinkedHashMap<Integer, V> map = new LinkedHashMap<>();
                    for (int key = 5; key > 0; key--) map.put(key, value);
                    return map;
                }

                public net.jqwik.api.Arbitrary<T> values() { throw new UnsupportedOperationException(); }

                public T merge(T a, T b) { throw new AssertionError("equal=" + Objects.deepEquals(a, original())); }

                void breakLawOfOneValue() { mergeIsIdempotent(original()); }

                void breakLawOfAList() { mergeIgnoresOrderAndRepetition(Collections.singletonList(original()), 0); }
            }
            """;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"'', breakLawOfOneValue", "com.example.shop, breakLawOfAList"})
    void shouldFailInTheSameWayWhenPasted(final String packageName, final String law) throws Exception {
        final List<String> failures = compileAndRun(packageName, Collections.nCopies(CASES.size(), ""), law);
        final List<String> methods = failures.stream()
                .map(failure -> failure.substring(failure.indexOf("    @")))
                .toList();

        final List<String> repeated = compileAndRun(packageName, methods, "counterexample");

        for (int i = 0; i < CASES.size(); i++) {
            assertTrue(repeated.get(i).startsWith("equal=true"), repeated.get(i));
            // The same text also means the same classes and the same order.
            assertEquals(failures.get(i), repeated.get(i));
        }
    }

    /** {@return for each case, the message with which the method of its test class fails} */
    private List<String> compileAndRun(final String packageName, final List<String> pasted, final String method)
            throws Exception {
        final String packageLine = packageName.isEmpty() ? "" : "package " + packageName + ";\n";
        final StringBuilder types = new StringBuilder(packageLine + TYPES);
        final StringBuilder tests = new StringBuilder(packageLine);
        for (int i = 0; i < CASES.size(); i++) {
            final String[] parts = CASES.get(i).split(" \\| ", 2);
            types.append("class Case" + i + " extends Laws<" + parts[0] + "> {\n");
            types.append(parts[0] + " original() { return " + parts[1] + "; }\n}\n");
            tests.append("class Test" + i + " extends Case" + i + " {\n" + pasted.get(i) + "}\n");
        }
        final Path classes = compile(types.toString(), tests.toString());
        final String prefix = packageName.isEmpty() ? "" : packageName + ".";
        final List<String> messages = new ArrayList<>();
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
            for (int i = 0; i < CASES.size(); i++) {
                final Class<?> test = loader.loadClass(prefix + "Test" + i);
                final Class<?> owner = pasted.get(i).isEmpty() ? loader.loadClass(prefix + "Laws") : test;
                messages.add(failureOf(test, owner.getDeclaredMethod(method)));
            }
        }
        return messages;
    }

    private Path compile(final String types, final String tests) throws IOException {
        final Path classes = Files.createTempDirectory(folder, "classes");
        final ByteArrayOutputStream errors = new ByteArrayOutputStream();
        final int exitCode = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        errors,
                        errors,
                        "-proc:none",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "-d",
                        classes.toString(),
                        Files.writeString(classes.resolve("Types.java"), types, StandardCharsets.US_ASCII)
                                .toString(),
                        Files.writeString(classes.resolve("Tests.java"), tests, StandardCharsets.US_ASCII)
                                .toString());
        assertEquals(0, exitCode, () -> errors.toString(StandardCharsets.UTF_8));
        return classes;
    }

    private static String failureOf(final Class<?> test, final Method method) throws ReflectiveOperationException {
        final var constructor = test.getDeclaredConstructor();
        constructor.setAccessible(true);
        method.setAccessible(true);
        final Object instance = constructor.newInstance();
        return assertThrows(InvocationTargetException.class, () -> method.invoke(instance))
                .getCause()
                .getMessage();
    }
}
