package io.gossip.spring;

import io.gossip.spi.file.TextFile;
import java.util.regex.Pattern;

/** Derives a service name without whitespace from an application name, for use in URLs. */
final class ServiceName {
    private static final Pattern BLANKS = Pattern.compile("[\\s\\p{Z}]+");

    private ServiceName() {}

    /** Returns {@code My-Shop} for {@code My Shop}. */
    static String of(final String text) {
        return BLANKS.matcher(TextFile.strip(text)).replaceAll("-");
    }
}
