package io.gossip.spi.file;

import io.gossip.spi.Arguments;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads small text files in the encodings that editors use. UTF-16 is detected by its byte-order mark, or by the zero byte of a first
 * ASCII character. Any other file is read as UTF-8, with or without a mark; {@link #isText} detects a wrong encoding.
 */
public final class TextFile {
    /** The maximum length of a file, in bytes. */
    public static final int MAX_LENGTH = 1 << 20;

    private static final char MARK = '\uFEFF';
    private static final char REPLACEMENT = '\uFFFD';

    private TextFile() {}

    /**
     * Returns the text of a file without its byte-order mark.
     *
     * @throws IOException if it cannot be read, or is longer than {@value #MAX_LENGTH} bytes
     */
    public static String read(final Path file) throws IOException {
        Arguments.notNull(file, "file");
        final byte[] bytes = Uninterrupted.call(() -> {
            try (InputStream in = Files.newInputStream(file)) {
                return in.readNBytes(MAX_LENGTH + 1);
            }
        });
        if (bytes.length > MAX_LENGTH) {
            throw new IOException("longer than " + MAX_LENGTH + " bytes, file=" + file);
        }
        return textOf(bytes);
    }

    /** Decodes the bytes of a file, and removes the byte-order mark. */
    public static String textOf(final byte[] bytes) {
        final String text = new String(Arguments.notNull(bytes, "bytes"), charsetOf(bytes));
        return text.indexOf(MARK) == 0 ? text.substring(1) : text;
    }

    private static Charset charsetOf(final byte[] bytes) {
        if (bytes.length < 2) {
            return StandardCharsets.UTF_8;
        }
        // A byte-order mark or an ASCII character, in little-endian order.
        if (bytes[1] == 0 || bytes[0] == (byte) 0xFF) {
            return StandardCharsets.UTF_16LE;
        }
        return bytes[0] == 0 || bytes[0] == (byte) 0xFE ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_8;
    }

    /** Removes surrounding whitespace, including no-break spaces and byte-order marks. */
    public static String strip(final String part) {
        int end = Arguments.notNull(part, "part").length();
        int begin = 0;
        while (begin < end && isBlank(part.charAt(begin))) {
            begin++;
        }
        while (end > begin && isBlank(part.charAt(end - 1))) {
            end--;
        }
        return part.substring(begin, end);
    }

    private static boolean isBlank(final char c) {
        // In concatenated files, a byte-order mark can start any line.
        return Character.isWhitespace(c) || Character.isSpaceChar(c) || c == MARK;
    }

    /** Returns false if the text was evidently decoded with the wrong encoding. */
    public static boolean isText(final String part) {
        return Arguments.notNull(part, "part").indexOf(REPLACEMENT) < 0 && part.indexOf('\0') < 0;
    }
}
