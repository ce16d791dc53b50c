package io.gossip.spi;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** Escapes untrusted text for display, so that it cannot control a terminal or forge a log line. */
public final class PlainText {
    private PlainText() {}

    /**
     * {@return the text with each non-printing character replaced by its code}
     *
     * @param text any text
     * @throws io.gossip.InvalidValueException if it is null
     */
    public static String of(final String text) {
        final StringBuilder out =
                new StringBuilder(Arguments.notNull(text, "text").length());
        int at = 0;
        while (at < text.length()) {
            final int c = text.codePointAt(at);
            if (isShown(c)) {
                out.appendCodePoint(c);
            } else {
                out.append(String.format("\\u%04x", c));
            }
            at += Character.charCount(c);
        }
        return out.toString();
    }

    /**
     * {@return the escaped text if the bytes are UTF-8, otherwise {@code 0x} and hexadecimal digits}
     *
     * @param value any bytes
     * @throws io.gossip.InvalidValueException if it is null
     */
    public static String of(final byte[] value) {
        try {
            return of(StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(Arguments.notNull(value, "value")))
                    .toString());
        } catch (final CharacterCodingException e) {
            return "0x" + HexFormat.of().formatHex(value);
        }
    }

    private static boolean isShown(final int c) {
        return switch (Character.getType(c)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.PRIVATE_USE,
                    Character.SURROGATE,
                    Character.UNASSIGNED -> false;
            default -> true;
        };
    }
}
