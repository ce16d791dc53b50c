package io.gossip.spi.file;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/**
 * An entry of a properties file, with its position. {@link Properties} alone reports neither line numbers nor duplicate names.
 *
 * @param name the key
 * @param value the parsed value
 * @param line the number of its first line, starting at 1
 * @param losesBackslash whether parsing removed a backslash that was probably meant literally
 */
record PropertyEntry(String name, String value, int line, boolean losesBackslash) {
    /** The characters, other than a backslash, that are escaped on purpose. */
    private static final String ESCAPED = "u:=#! ";

    /**
     * Parses the text of a file into its entries, in order.
     *
     * @throws IllegalArgumentException if a Unicode escape is malformed
     */
    static List<PropertyEntry> readAll(final String text) throws IOException {
        final List<PropertyEntry> entries = new ArrayList<>();
        final String[] lines = text.split("\r\n|\r|\n", -1);
        for (int i = 0; i < lines.length; i++) {
            final int begin = i;
            final StringBuilder entry = new StringBuilder(lines[i]);
            if (!isComment(lines[i])) {
                while (isContinued(lines[i]) && i + 1 < lines.length) {
                    i++;
                    entry.append('\n').append(lines[i]);
                }
            }
            final Properties read = new Properties();
            read.load(new StringReader(entry.toString()));
            for (final String name : read.stringPropertyNames()) {
                entries.add(new PropertyEntry(name, read.getProperty(name), begin + 1, losesBackslash(entry)));
            }
        }
        return entries;
    }

    private static boolean isComment(final String line) {
        final String begin = line.stripLeading();
        return begin.startsWith("#") || begin.startsWith("!");
    }

    /** A line is continued if it ends with an odd number of backslashes. */
    private static boolean isContinued(final String line) {
        int first = line.length();
        while (first > 0 && line.charAt(first - 1) == '\\') {
            first--;
        }
        return (line.length() - first) % 2 == 1;
    }

    private static boolean losesBackslash(final CharSequence entry) {
        for (int i = 0; i + 1 < entry.length(); i++) {
            if (entry.charAt(i) == '\\') {
                i++;
                if (entry.charAt(i) != '\\' && entry.charAt(i) != '\n' && ESCAPED.indexOf(entry.charAt(i)) < 0) {
                    return true;
                }
            }
        }
        return false;
    }
}
