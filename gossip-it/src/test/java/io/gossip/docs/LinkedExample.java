package io.gossip.docs;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Follows the link of a page to an example class. */
public final class LinkedExample {
    private LinkedExample() {}

    /** Returns the source without its package, as a reader copies it. Fails if the page does not link the class. */
    public static String source(final Path page, final String type) throws IOException {
        final Pattern pattern = Pattern.compile("]\\(([^)]+/example/" + type + "\\.java)\\)");
        final Matcher link = pattern.matcher(Files.readString(page));
        assertTrue(link.find(), () -> page + " does not link " + type);
        return Files.readString(page.resolveSibling(link.group(1))).replaceFirst("^package .*;\\s*", "");
    }
}
