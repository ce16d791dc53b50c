package io.gossip.spring;

import io.gossip.spi.file.TextFile;
import java.util.regex.Pattern;

/** Applications may be called {@code My Shop}; their services have no blanks, so that they can stand in URLs. */
final class OneWord {
    private static final Pattern BLANKS = Pattern.compile("[\\s\\p{Z}]+");

    private OneWord() {}

    /** @return {@code My-Shop} */
    static String of(final String text) {
        return BLANKS.matcher(TextFile.strip(text)).replaceAll("-");
    }
}
