package io.gossip.docs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A page of the manual. The lines between {@code <!-- from the code: NAME -->} and {@code <!-- end -->} are made by the {@link PagePart} of
 * that name, on whichever page they stand.
 */
record Page(Path file) {
    private static final String BEGIN = "<!-- from the code: ";
    private static final Pattern PART =
            Pattern.compile("(" + BEGIN + "([a-z -]+) -->\n)((?:(?!<!--).)*)(?=<!-- end -->)", Pattern.DOTALL);

    private static final Pattern BLOCK = Pattern.compile("^```(\\w*)\n(.*?)^```$", Pattern.DOTALL | Pattern.MULTILINE);
    private static final Pattern EXAMPLE_LINK = Pattern.compile("]\\(([^)]+/example/(\\w+)\\.java)\\)");

    /**
     * Lines between two fences.
     *
     * @param place page and line, for people
     * @param language as the fence says it, or empty
     */
    record Block(String place, String language, String text) {}

    /** {@return all pages} */
    static List<Page> all() throws IOException {
        try (Stream<Path> files = Files.list(Sources.ROOT.resolve("docs"))) {
            return Stream.concat(
                            Stream.of("README.md", "CONTRIBUTING.md", "CHANGELOG.md", "example/README.md")
                                    .map(Sources.ROOT::resolve),
                            files)
                    .filter(file -> file.toString().endsWith(".md"))
                    .sorted()
                    .map(Page::new)
                    .toList();
        }
    }

    /** {@return the names of the parts that the code makes} */
    List<String> parts() {
        final String text = text();
        final List<String> names =
                PART.matcher(text).results().map(part -> part.group(2)).toList();
        if (names.size() != text.split(BEGIN, -1).length - 1) {
            throw new AssertionError(this + " has a part without its end, parts=" + names);
        }
        return names;
    }

    /** {@return for each part that is not as the code makes it the first line that differs} */
    List<String> differences() {
        final List<String> found = new ArrayList<>();
        for (final MatchResult part : PART.matcher(text()).results().toList()) {
            final String[] here = part.group(3).split("\n", -1);
            final String[] made = PagePart.of(part.group(2)).text().split("\n", -1);
            for (int i = 0; i < Math.max(here.length, made.length); i++) {
                final String line = i < here.length ? here[i] : "";
                final String wanted = i < made.length ? made[i] : "";
                if (!line.equals(wanted)) {
                    found.add(part.group(2) + ": the page has\n" + line + "\nand the code says\n" + wanted + "\n");
                    break;
                }
            }
        }
        return found;
    }

    List<Block> blocks() {
        final String text = text();
        return BLOCK.matcher(text)
                .results()
                .map(block -> new Block(place(text, block.start(2)), block.group(1), block.group(2)))
                .toList();
    }

    /** {@return the linked example classes that the page's own classes use, without their package, as a reader copies them} */
    List<String> linkedClasses() throws IOException {
        final List<String> ownClasses = blocks().stream()
                .map(Block::text)
                .filter(code -> code.startsWith("import "))
                .toList();
        final List<String> sources = new ArrayList<>();
        for (final MatchResult link : EXAMPLE_LINK.matcher(text()).results().toList()) {
            if (ownClasses.stream()
                    .anyMatch(Pattern.compile("\\b" + link.group(2) + "\\b").asPredicate())) {
                sources.add(LinkedExample.source(file, link.group(2)));
            }
        }
        return sources.stream().distinct().toList();
    }

    /** {@return what says where a part of the text stands} */
    String place(final String text, final int index) {
        return this + ":" + (1 + text.substring(0, index).lines().count());
    }

    void write() throws IOException {
        Files.writeString(
                file,
                PART.matcher(text())
                        .replaceAll(part -> Matcher.quoteReplacement(
                                part.group(1) + PagePart.of(part.group(2)).text())));
    }

    String text() {
        try {
            return Files.readString(file);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String toString() {
        return Sources.ROOT.relativize(file).toString();
    }
}
