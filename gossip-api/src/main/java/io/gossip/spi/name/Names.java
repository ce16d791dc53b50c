package io.gossip.spi.name;

import io.gossip.InvalidValueException;
import io.gossip.spi.Arguments;
import io.gossip.spi.PlainText;
import java.util.regex.Pattern;

/** Validates names that appear in records, addresses and logs: they are short, visible and without spaces. */
public final class Names {
    public static final int MAX_LENGTH = 100;

    private static final int SHOWN = 64;

    private static final Pattern HOST = Pattern.compile("[\\p{Alnum}._:%-]*");

    private Names() {}

    /** {@return whether the text has only the characters of a host name or an IP address} */
    public static boolean isHost(final String host) {
        return HOST.matcher(Arguments.notNull(host, "host")).matches();
    }

    /**
     * Validates a name and returns it.
     *
     * @param value the text, which will appear in records, addresses, headers and logs
     * @param name the name of the argument, for the error message
     * @throws InvalidValueException if it is null, is longer than {@value #MAX_LENGTH}, or contains whitespace or invisible characters
     */
    public static String checked(final String value, final String name) {
        if (!isValid(Arguments.notNull(value, name))) {
            throw new InvalidValueException("must have at most " + MAX_LENGTH
                    + " characters, with no whitespace or invisible characters, " + name
                    + "='" + PlainText.of(value.substring(0, Math.min(SHOWN, value.length()))) + "' length="
                    + value.length());
        }
        return value;
    }

    /** Returns whether the text is a valid name. */
    public static boolean isValid(final String value) {
        return Arguments.notNull(value, "value").length() <= MAX_LENGTH
                && value.codePoints().noneMatch(c -> Character.isWhitespace(c) || Character.isSpaceChar(c))
                && PlainText.of(value).equals(value);
    }
}
