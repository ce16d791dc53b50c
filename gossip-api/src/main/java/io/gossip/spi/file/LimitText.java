package io.gossip.spi.file;

import io.gossip.InvalidValueException;
import io.gossip.MessageLimits;
import io.gossip.StoreLimits;
import io.gossip.spi.Arguments;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the limits among the external settings. A size may have a unit, as in {@code 64KiB}, and each unit is a power of 1,024. */
public final class LimitText {
    private static final Pattern SIZE = Pattern.compile("([0-9]{1,18}(?:\\.[0-9]{1,2})?)\\h*(?:([kmg])i?)?b?");
    private static final String UNITS = "kmg";
    private static final int BITS_PER_UNIT = 10;
    private static final String TOO_HIGH = "out of range: choose a lower limit";

    private LimitText() {}

    /**
     * Returns the limits with one of them replaced.
     *
     * @param property the name of the limit, such as {@code gossip.max-owners}
     * @throws InvalidValueException if there is no such limit, or the value is malformed or out of range
     */
    public static StoreLimits with(final StoreLimits limits, final String property, final String value) {
        Arguments.notNull(limits, "limits");
        Arguments.notNull(value, "value");
        return switch (Arguments.notNull(property, "property")) {
            case "gossip.max-key-length" -> limits.withMaxKeyLength(toInt(size(value)));
            case "gossip.max-value-length" -> limits.withMaxValueLength(toInt(size(value)));
            case "gossip.max-keys-per-owner" -> limits.withMaxKeysPerOwner(toInt(count(value)));
            case "gossip.max-owners" -> limits.withMaxOwners(toInt(count(value)));
            case "gossip.max-undeclared-owners" -> limits.withMaxUndeclaredOwners(toInt(count(value)));
            case "gossip.max-version-jump" -> limits.withMaxVersionJump(count(value));
            case "gossip.max-memory" -> limits.withMaxMemory(size(value));
            default -> throw new InvalidValueException("no such limit, property=" + property);
        };
    }

    /**
     * Returns the message limits with one of them replaced.
     *
     * @param property the name of the limit, such as {@code gossip.event-slots}
     * @throws InvalidValueException if there is no such limit, or the value is malformed or out of range
     */
    public static MessageLimits with(final MessageLimits limits, final String property, final String value) {
        Arguments.notNull(limits, "limits");
        Arguments.notNull(value, "value");
        return switch (Arguments.notNull(property, "property")) {
            case "gossip.event-slots" -> limits.withEventSlots(toInt(count(value)));
            case "gossip.event-bytes" -> limits.withEventBytes(toInt(size(value)));
            case "gossip.keep-events" -> limits.withKeepEvents(TimeText.parse(value));
            case "gossip.max-length" -> limits.withMaxLength(toInt(size(value)));
            case "gossip.queue-length" -> limits.withQueueLength(toInt(count(value)));
            case "gossip.queue-bytes" -> limits.withQueueBytes(toInt(size(value)));
            case "gossip.bytes-per-second" -> limits.withBytesPerSecond(size(value));
            default -> throw new InvalidValueException("no such limit, property=" + property);
        };
    }

    private static int toInt(final long value) {
        if (value != (int) value) {
            throw new InvalidValueException(TOO_HIGH);
        }
        return (int) value;
    }

    private static long count(final String text) {
        try {
            return Long.parseLong(TextFile.strip(text));
        } catch (final NumberFormatException e) {
            throw new InvalidValueException("must be a whole number without separators", e);
        }
    }

    /**
     * Returns a size in bytes.
     *
     * @throws InvalidValueException if the text is malformed, or the size exceeds a {@code long}
     */
    public static long size(final String text) {
        final Matcher size = SIZE.matcher(TextFile.strip(text).toLowerCase(Locale.ROOT));
        if (!size.matches() || (size.group(2) == null && size.group(1).indexOf('.') >= 0)) {
            throw new InvalidValueException("must be a number of bytes, or have the unit KiB, MiB or GiB, as in 64KiB");
        }
        final int shift = size.group(2) == null ? 0 : BITS_PER_UNIT * (1 + UNITS.indexOf(size.group(2)));
        try {
            return new BigDecimal(size.group(1))
                    .multiply(BigDecimal.valueOf(1L << shift))
                    .toBigInteger()
                    .longValueExact();
        } catch (final ArithmeticException e) {
            throw new InvalidValueException(TOO_HIGH, e);
        }
    }
}
