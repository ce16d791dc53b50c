package io.gossip.testkit.laws;

import io.gossip.NodeId;
import java.lang.reflect.Array;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Prints a value as a Java expression that creates an equal value. The expression needs no import: it names a type in full, unless
 * that is in {@code java.lang} or in the package of the class into which the expression is pasted.
 */
final class JavaExpression {
    /** The static method of each type that turns the result of {@code toString} into a value again. */
    private static final Map<Class<?>, String> PARSERS = Map.ofEntries(
            Map.entry(NodeId.class, "of"),
            Map.entry(UUID.class, "fromString"),
            Map.entry(URI.class, "create"),
            Map.entry(Duration.class, "parse"),
            Map.entry(Instant.class, "parse"),
            Map.entry(LocalDate.class, "parse"),
            Map.entry(LocalDateTime.class, "parse"),
            Map.entry(LocalTime.class, "parse"),
            Map.entry(MonthDay.class, "parse"),
            Map.entry(OffsetDateTime.class, "parse"),
            Map.entry(OffsetTime.class, "parse"),
            Map.entry(Period.class, "parse"),
            Map.entry(ZonedDateTime.class, "parse"),
            Map.entry(ZoneOffset.class, "of"));

    private final String homePackage;

    private JavaExpression(final String homePackage) {
        this.homePackage = homePackage;
    }

    /** {@return a printer of expressions for the source file of a test class} */
    static JavaExpression in(final Class<?> testClass) {
        return new JavaExpression(testClass.getPackageName());
    }

    /** {@return an expression for the value, which may be null, with a {@link #placeholder} for each part of an unknown type} */
    String of(final Object value) {
        if (value == null || value instanceof Boolean || value instanceof Integer) {
            return String.valueOf(value);
        } else if (value instanceof String text) {
            return quoted(text, '"');
        } else if (value instanceof Character character) {
            return quoted(character.toString(), '\'');
        } else if (value instanceof Number number) {
            return ofNumber(number);
        } else if (value instanceof Enum<?> constant) {
            return nameOf(constant.getDeclaringClass()) + "." + constant.name();
        } else if (value instanceof Record) {
            return ofRecord(value);
        } else if (value instanceof Collection<?> collection) {
            return new CollectionExpression(this).of(collection);
        } else if (value instanceof Map<?, ?> map) {
            return new CollectionExpression(this).of(map);
        } else if (value.getClass().isArray()) {
            return ofArray(value);
        }
        return ofValueClass(value);
    }

    /** {@return text that says what to do and does not compile, so that a pasted test never runs with a wrong value} */
    String placeholder(final Object value) {
        return "OVERRIDE_TO_JAVA /* override toJava to print a " + nameOf(value.getClass()) + ": "
                + quoted(String.valueOf(value), '"').replace("*/", "*\\/") + " */";
    }

    /** {@return the shortest name by which the test class can refer to a type without an import} */
    String nameOf(final Class<?> type) {
        if (type.isArray()) {
            return nameOf(type.getComponentType()) + "[]";
        }
        final String name = type.getCanonicalName() == null ? type.getName() : type.getCanonicalName();
        final String home = type.getPackageName();
        final boolean isVisible = home.equals(homePackage) || home.equals("java.lang");
        return isVisible && name.startsWith(home + ".") ? name.substring(home.length() + 1) : name;
    }

    private String ofValueClass(final Object value) {
        final String parser = PARSERS.get(value.getClass());
        if (parser != null) {
            return nameOf(value.getClass()) + "." + parser + "(" + of(value.toString()) + ")";
        } else if (value instanceof ZoneId zone) {
            return "java.time.ZoneId.of(" + of(zone.getId()) + ")";
        } else if (value instanceof Year year) {
            return "java.time.Year.of(" + year.getValue() + ")";
        } else if (value instanceof YearMonth month) {
            return "java.time.YearMonth.of(" + month.getYear() + ", " + month.getMonthValue() + ")";
        } else if (value instanceof Optional<?> optional) {
            return "java.util.Optional." + (optional.isPresent() ? "of(" + of(optional.get()) + ")" : "empty()");
        } else if (value instanceof Map.Entry<?, ?> entry) {
            return "new java.util.AbstractMap.SimpleEntry<>(" + of(entry.getKey()) + ", " + of(entry.getValue()) + ")";
        }
        return placeholder(value);
    }

    private String ofNumber(final Number number) {
        final String type = nameOf(number.getClass());
        return switch (number) {
            case Long _ -> number + "L";
            case Byte _, Short _ -> "(" + type.toLowerCase(Locale.ROOT) + ") " + number;
            case Float _, Double _ -> {
                final double value = number.doubleValue();
                if (Double.isNaN(value)) {
                    yield type + ".NaN";
                } else if (Double.isInfinite(value)) {
                    yield type + (value > 0 ? ".POSITIVE_INFINITY" : ".NEGATIVE_INFINITY");
                }
                yield number instanceof Float ? number + "f" : number.toString();
            }
            case BigDecimal _, BigInteger _ -> "new " + type + "(\"" + number + "\")";
            default -> placeholder(number);
        };
    }

    private String ofArray(final Object array) {
        final boolean needsNoCast = array instanceof byte[] || array instanceof short[];
        final List<String> elements = new ArrayList<>();
        for (int i = 0; i < Array.getLength(array); i++) {
            final Object element = Array.get(array, i);
            elements.add(needsNoCast ? element.toString() : of(element));
        }
        return "new " + nameOf(array.getClass()) + " {" + String.join(", ", elements) + "}";
    }

    private String ofRecord(final Object value) {
        final List<String> components = new ArrayList<>();
        for (final RecordComponent component : value.getClass().getRecordComponents()) {
            // This fails if the record's module does not open its package to this one.
            if (!component.getAccessor().trySetAccessible()) {
                return placeholder(value);
            }
            try {
                components.add(of(component.getAccessor().invoke(value)));
            } catch (final ReflectiveOperationException e) {
                return placeholder(value);
            }
        }
        final String diamond = value.getClass().getTypeParameters().length > 0 ? "<>" : "";
        return "new " + nameOf(value.getClass()) + diamond + "(" + String.join(", ", components) + ")";
    }

    /** The literal is pure ASCII, so that it survives a console or a build log in any encoding. */
    private static String quoted(final String text, final char quote) {
        final StringBuilder literal = new StringBuilder().append(quote);
        for (int i = 0; i < text.length(); i++) {
            final char unit = text.charAt(i);
            switch (unit) {
                case '\n' -> literal.append("\\n");
                case '\r' -> literal.append("\\r");
                case '\t' -> literal.append("\\t");
                default -> {
                    if (unit == quote || unit == '\\') {
                        literal.append('\\').append(unit);
                    } else if (unit >= ' ' && unit <= '~') {
                        literal.append(unit);
                    } else {
                        literal.append(String.format("\\u%04x", (int) unit));
                    }
                }
            }
        }
        return literal.append(quote).toString();
    }
}
