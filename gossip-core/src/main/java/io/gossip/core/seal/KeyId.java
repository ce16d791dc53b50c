package io.gossip.core.seal;

import io.gossip.InvalidValueException;
import java.util.HexFormat;

/** Formats and parses key ids, which are written as eight hexadecimal digits. */
public final class KeyId {
    /** The id of the pseudo-key that stands for unencrypted packets. */
    public static final int PLAIN = 0;

    /** The name of {@link #PLAIN} in key files and messages. */
    static final String PLAIN_NAME = "plain";

    private static final int DIGITS = 8;

    private KeyId() {}

    /** Formats a key id. */
    public static String text(final int id) {
        return id == PLAIN ? PLAIN_NAME : HexFormat.of().toHexDigits(id);
    }

    /**
     * Parses a key id.
     *
     * @throws InvalidValueException if the text is invalid. The message omits the text, which could be a key pasted by mistake
     */
    static int parse(final String text) {
        if (text.equalsIgnoreCase(PLAIN_NAME)) {
            return PLAIN;
        }
        if (text.length() == DIGITS && text.chars().allMatch(HexFormat::isHexDigit)) {
            return HexFormat.fromHexDigits(text);
        }
        throw new InvalidValueException("invalid key id: expected " + DIGITS + " hexadecimal digits");
    }
}
