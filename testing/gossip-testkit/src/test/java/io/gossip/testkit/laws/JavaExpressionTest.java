package io.gossip.testkit.laws;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class JavaExpressionTest {
    private static final JavaExpression JAVA = JavaExpression.in(JavaExpressionTest.class);

    private record Point(int x, String name) {}

    static List<Arguments> values() {
        return List.of(
                Arguments.of("a\n\"\\\t\0é", "\"a\\n\\\"\\\\\\t\\u0000\\u00e9\""),
                Arguments.of('\'', "'\\''"),
                Arguments.of('"', "'\"'"),
                Arguments.of(5, "5"),
                Arguments.of(Long.MIN_VALUE, "-9223372036854775808L"),
                Arguments.of((byte) -1, "(byte) -1"),
                Arguments.of(1.5f, "1.5f"),
                Arguments.of(Double.NaN, "Double.NaN"),
                Arguments.of(new BigDecimal("1.0"), "new java.math.BigDecimal(\"1.0\")"),
                Arguments.of(true, "true"),
                Arguments.of(DayOfWeek.MONDAY, "java.time.DayOfWeek.MONDAY"),
                Arguments.of(Optional.of(1L), "java.util.Optional.of(1L)"),
                Arguments.of(List.of(1, 2), "java.util.List.of(1, 2)"),
                Arguments.of(Set.of("a"), "java.util.Set.of(\"a\")"),
                Arguments.of(
                        new ArrayList<>(Arrays.asList(1, null)),
                        "new java.util.ArrayList<>(java.util.Arrays.asList(1, null))"),
                Arguments.of(
                        new TreeMap<>(Map.of("a", 1)),
                        "new java.util.TreeMap<>(java.util.Map.ofEntries(java.util.Map.entry(\"a\", 1)))"),
                Arguments.of(new Point(3, "x"), "new JavaExpressionTest.Point(3, \"x\")"));
    }

    @ParameterizedTest
    @MethodSource("values")
    void shouldMakeTheValueAgain(final Object value, final String expression) {
        assertEquals(expression, JAVA.of(value));
    }

    @Test
    void shouldAskForAnOverrideWhenItCannotCreateTheValue() {
        assertEquals(
                "java.util.List.of(OVERRIDE_TO_JAVA /* override toJava to print a StringBuilder: \"a*\\/\\n\" */)",
                JAVA.of(List.of(new StringBuilder("a*/\n"))));
        assertTrue(JAVA.of(new TreeMap<String, Long>(String.CASE_INSENSITIVE_ORDER))
                .startsWith("OVERRIDE_TO_JAVA"));
    }

    @Test
    void shouldPrintArrays() {
        assertEquals("new byte[] {1, -2}", JAVA.of(new byte[] {1, -2}));
        assertEquals("new int[] {}", JAVA.of(new int[0]));
    }
}
