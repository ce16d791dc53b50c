package io.gossip.spi.file;

import io.gossip.InvalidValueException;
import io.gossip.spi.Arguments;
import io.gossip.spi.PlainText;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses durations such as {@code 500ms}, {@code 2s}, {@code 5m}, {@code 1h}, {@code 7d} and the ISO 8601 form {@code PT5M}. A number
 * without a unit means milliseconds, as in Spring Boot.
 */
public final class TimeText {
    private static final int MAX_SHOWN_LENGTH = 64;
    private static final Pattern COUNT_AND_UNIT = Pattern.compile("([0-9]{1,9}) ?(ms|s|m|h|d|)");

    private TimeText() {}

    /**
     * Parses a duration.
     *
     * @throws InvalidValueException if the text has neither form
     */
    public static Duration parse(final String text) {
        final String lower = Arguments.notNull(text, "text").toLowerCase(Locale.ROOT);
        final Matcher matcher = COUNT_AND_UNIT.matcher(lower);
        if (matcher.matches()) {
            final long count = Long.parseLong(matcher.group(1));
            return switch (matcher.group(2)) {
                case "ms", "" -> Duration.ofMillis(count);
                case "s" -> Duration.ofSeconds(count);
                case "m" -> Duration.ofMinutes(count);
                case "h" -> Duration.ofHours(count);
                default -> Duration.ofDays(count);
            };
        }
        try {
            return Duration.parse(text);
        } catch (final DateTimeException e) {
            final String shown = text.length() > MAX_SHOWN_LENGTH ? text.substring(0, MAX_SHOWN_LENGTH) + "..." : text;
            throw new InvalidValueException(
                    "must be a whole number with its unit, ms, s, m, h or d, as in 5m, or a time such as PT5M, time='"
                            + PlainText.of(shown) + "'",
                    e);
        }
    }
}
