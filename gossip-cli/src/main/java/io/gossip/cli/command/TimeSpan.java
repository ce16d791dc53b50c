package io.gossip.cli.command;

import io.gossip.InvalidValueException;
import io.gossip.spi.file.TimeText;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts a duration option. It has the syntax of a setting, such as {@code 1m30s} or {@code PT10S}, but requires a unit. */
final class TimeSpan implements ITypeConverter<Duration> {
    private static final Duration MAX = Duration.ofHours(999_999_999);

    @Override
    public Duration convert(final String text) {
        if (text.chars().noneMatch(Character::isLetter)) {
            throw malformed(text);
        }
        final Duration time;
        try {
            time = TimeText.parse(text);
        } catch (final InvalidValueException e) {
            throw malformed(text);
        }
        if (time.isNegative() || time.compareTo(MAX) > 0 || !time.equals(Duration.ofMillis(time.toMillis()))) {
            throw new TypeConversionException(
                    "must be whole milliseconds from 0 to " + MAX.toHours() + "h, duration='" + text + "'");
        }
        return time;
    }

    private static TypeConversionException malformed(final String text) {
        return new TypeConversionException(TimeText.SYNTAX + ", duration='" + text + "'");
    }

    /** Formats a duration in whole seconds or milliseconds. */
    static String text(final Duration time) {
        return time.toMillis() % 1_000 == 0 ? time.toSeconds() + "s" : time.toMillis() + "ms";
    }
}
