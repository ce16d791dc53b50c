package io.gossip.spi.file;

import io.gossip.InvalidValueException;
import io.gossip.spi.Arguments;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses durations such as {@code 500ms}, {@code 1.5s}, {@code 1m30s}, {@code 10 seconds} and the ISO 8601 form {@code PT5M}. A whole
 * number without a unit means milliseconds, as in Spring Boot.
 */
public final class TimeText {
    /** Describes the syntax in an error message. */
    public static final String SYNTAX =
            "must be a number with the unit ms, s, m, h or d, as in 1.5s, 1m30s or 10 seconds, or have the form PT10S";

    private static final Pattern UNITLESS = Pattern.compile("\\+?[0-9]{1,18}");
    private static final Pattern TERM =
            Pattern.compile("(?:^[+-])?([0-9]{1,18}(?:\\.[0-9]{1,9})?|^\\.[0-9]{1,9})\\h*(\\p{L}+)\\h*");
    private static final BigInteger NANOS_PER_SECOND = BigInteger.valueOf(1_000_000_000);

    private TimeText() {}

    /**
     * Parses a duration. The terms of a compound duration must have descending units. The caller checks the range, which includes the sign.
     *
     * @throws InvalidValueException if the text is malformed
     */
    public static Duration parse(final String text) {
        final String bare = TextFile.strip(Arguments.notNull(text, "text"));
        if (isUnitless(bare)) {
            return Duration.ofMillis(Long.parseLong(bare));
        }
        try {
            final Duration sum = sumOrNull(bare.toLowerCase(Locale.ROOT));
            return sum != null ? sum : Duration.parse(bare);
        } catch (final DateTimeException | ArithmeticException e) {
            throw new InvalidValueException(SYNTAX + ", time='" + SettingLog.shown(text) + "'", e);
        }
    }

    /** Returns whether the text is a whole number without a unit. */
    static boolean isUnitless(final String text) {
        return UNITLESS.matcher(text).matches();
    }

    private static Duration sumOrNull(final String text) {
        final Matcher term = TERM.matcher(text).useAnchoringBounds(false);
        BigDecimal nanos = BigDecimal.ZERO;
        ChronoUnit previous = ChronoUnit.FOREVER;
        do {
            final ChronoUnit unit = term.lookingAt() ? unitOrNull(term.group(2)) : null;
            if (unit == null || unit.compareTo(previous) >= 0) {
                return null;
            }
            nanos = nanos.add(new BigDecimal(term.group(1))
                    .multiply(BigDecimal.valueOf(unit.getDuration().toNanos())));
            previous = unit;
            term.region(term.end(), text.length());
        } while (term.regionStart() < text.length());
        final BigInteger[] parts = nanos.toBigInteger().divideAndRemainder(NANOS_PER_SECOND);
        final Duration sum = Duration.ofSeconds(parts[0].longValueExact(), parts[1].longValue());
        return text.startsWith("-") ? sum.negated() : sum;
    }

    private static ChronoUnit unitOrNull(final String name) {
        return switch (name) {
            case "ns", "nanos", "nanosecond", "nanoseconds" -> ChronoUnit.NANOS;
            // Go accepts both the micro sign and the Greek letter.
            case "us", "\u00B5s", "\u03BCs", "micros", "microsecond", "microseconds" -> ChronoUnit.MICROS;
            case "ms", "msec", "millis", "millisecond", "milliseconds" -> ChronoUnit.MILLIS;
            case "s", "sec", "secs", "second", "seconds" -> ChronoUnit.SECONDS;
            case "m", "min", "mins", "minute", "minutes" -> ChronoUnit.MINUTES;
            case "h", "hr", "hrs", "hour", "hours" -> ChronoUnit.HOURS;
            case "d", "day", "days" -> ChronoUnit.DAYS;
            default -> null;
        };
    }
}
