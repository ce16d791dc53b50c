package io.gossip.spi.file;

import io.gossip.InvalidValueException;
import io.gossip.StoreLimits;
import io.gossip.spi.Arguments;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the store limits among the external settings. A size may have a unit, as in {@code 64KiB}, and each unit is a power of 1,024. */
public final class LimitText {
    private static final Pattern SIZE = Pattern.compile("([0-9]{1,18}(?:\\.[0-9]{1,2})?)\\h*(?:([kmg])i?)?b?");
    private static final String UNITS = "kmg";
    private static final int BITS_PER_UNIT = 10;

    private LimitText() {}

    /**
     * Returns the limits with one of them replaced.
     *
     * @param property the name of the limit, such as {@code gossip.max-owners}
     * @throws InvalidValueException if there is no such limit, or the value is malformed or out of range
     */
    public static StoreLimits with(final StoreLimits limits, final String property, final String value) {
        Arguments.notNull(limits, "limits");
        final String text = TextFile.strip(value);
        try {
            return switch (Arguments.notNull(property, "property")) {
                case "gossip.max-key-length" -> limits.withMaxKeyLength(Math.toIntExact(size(text)));
                case "gossip.max-value-length" -> limits.withMaxValueLength(Math.toIntExact(size(text)));
                case "gossip.max-keys-per-owner" -> limits.withMaxKeysPerOwner(Math.toIntExact(count(text)));
                case "gossip.max-owners" -> limits.withMaxOwners(Math.toIntExact(count(text)));
                case "gossip.max-undeclared-owners" -> limits.withMaxUndeclaredOwners(Math.toIntExact(count(text)));
                case "gossip.max-version-jump" -> limits.withMaxVersionJump(count(text));
                case "gossip.max-memory" -> limits.withMaxMemory(size(text));
                default -> throw new InvalidValueException("no such limit, property=" + property);
            };
        } catch (final ArithmeticException e) {
            throw new InvalidValueException("out of range: choose a lower limit", e);
        }
    }

    private static long count(final String text) {
        try {
            return Long.parseLong(text);
        } catch (final NumberFormatException e) {
            throw new InvalidValueException("must be a whole number without separators", e);
        }
    }

    private static long size(final String text) {
        final Matcher size = SIZE.matcher(text.toLowerCase(Locale.ROOT));
        if (!size.matches() || (size.group(2) == null && size.group(1).indexOf('.') >= 0)) {
            throw new InvalidValueException("must be a number of bytes, or have the unit KiB, MiB or GiB, as in 64KiB");
        }
        final int shift = size.group(2) == null ? 0 : BITS_PER_UNIT * (1 + UNITS.indexOf(size.group(2)));
        return new BigDecimal(size.group(1))
                .multiply(BigDecimal.valueOf(1L << shift))
                .toBigInteger()
                .longValueExact();
    }
}
