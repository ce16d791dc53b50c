package io.gossip.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Links of the manual lead to files and headings that exist, and so do the pages that sources name. */
class LinksTest {
    private static final Pattern CODE = Pattern.compile("(?ms)^```.*?^```$");
    private static final Pattern LINK = Pattern.compile("\\]\\((?!https?:)([^)#\\s]*)(?:#([^)\\s]+))?\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");
    private static final Pattern PAGE = Pattern.compile("\\bdocs/[a-z-]+\\.(?:md|yaml|json|svg)\\b");

    @Test
    void shouldLeadSomewhere() throws IOException {
        final List<String> broken = new ArrayList<>();
        int count = 0;
        for (final Path page : files(".md")) {
            for (final MatchResult link :
                    LINK.matcher(withoutCode(page)).results().toList()) {
                final Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
                if (!Files.exists(target) || (link.group(2) != null && !hasAnchor(target, link.group(2)))) {
                    broken.add(Sources.ROOT.relativize(page) + ": " + link.group());
                }
                count++;
            }
        }
        assertEquals(List.of(), broken);
        assertTrue(count > 100, "read too little: " + count);
    }

    @Test
    void shouldBeThereWhereSourcesNameThem() throws IOException {
        final List<String> missing = new ArrayList<>();
        for (final String ending : List.of(".java", ".xml", ".yaml")) {
            for (final Path source : files(ending)) {
                PAGE.matcher(Files.readString(source))
                        .results()
                        .map(MatchResult::group)
                        .filter(page -> !Files.exists(Sources.ROOT.resolve(page)))
                        .forEach(page -> missing.add(Sources.ROOT.relativize(source) + ": " + page));
            }
        }
        assertEquals(List.of(), missing);
    }

    /** A section that has moved leaves an explicit anchor behind. */
    private static boolean hasAnchor(final Path page, final String anchor) {
        return hasHeading(page, anchor) || withoutCode(page).contains("<a id=\"" + anchor + "\"></a>");
    }

    private static boolean hasHeading(final Path page, final String anchor) {
        return HEADING.matcher(withoutCode(page))
                .results()
                .anyMatch(heading -> anchorOf(heading.group(1)).equals(anchor));
    }

    /** As the repository's pages make it. */
    private static String anchorOf(final String heading) {
        return heading.replaceAll("\\[([^]]*)]\\([^)]*\\)", "$1")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N}_ -]", "")
                .replace(' ', '-');
    }

    private static String withoutCode(final Path page) {
        try {
            return CODE.matcher(Files.readString(page)).replaceAll("");
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Path> files(final String ending) throws IOException {
        final List<Path> found = new ArrayList<>();
        Files.walkFileTree(Sources.ROOT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(final Path directory, final BasicFileAttributes attributes) {
                final String name = directory.getFileName().toString();
                final boolean isOther =
                        name.equals("target") || (name.startsWith(".") && !directory.equals(Sources.ROOT));
                return isOther ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(final Path file, final BasicFileAttributes attributes) {
                if (file.toString().endsWith(ending)) {
                    found.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return found;
    }
}
