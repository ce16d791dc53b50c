package io.gossip.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The manual is right: its reference tables say what the code says, its Java runs, and its commands have the options that it gives them.
 * With {@code -Ddocs.write} the test writes the tables.
 */
class PagesTest {
    private static final String COMMAND = "./mvnw -q -pl gossip-it -am test -Dtest=PagesTest"
            + " -Dsurefire.failIfNoSpecifiedTests=false -Ddocs.write";

    private static ExampleSources sources;

    @BeforeAll
    static void readSources() throws IOException {
        sources = new ExampleSources();
    }

    @ParameterizedTest
    @MethodSource("io.gossip.docs.Page#all")
    void shouldSayWhatTheCodeSays(final Page page) throws IOException {
        if (System.getProperty("docs.write") != null) {
            page.write();
        }
        final List<String> differences = page.differences();
        if (!differences.isEmpty()) {
            fail(page + " is out of date. This writes all pages:\n" + COMMAND + "\n\n"
                    + String.join("\n", differences));
        }
    }

    @Test
    void shouldShowEachPartOnce() throws IOException {
        assertEquals(
                Stream.of(PagePart.values()).map(PagePart::toString).sorted().toList(),
                Page.all().stream()
                        .flatMap(page -> page.parts().stream())
                        .sorted()
                        .toList());
    }

    @Test
    void shouldDrawTheStatesOfANodeAsTheyAre() throws IOException {
        final Path file = Sources.ROOT.resolve("docs/states.svg");
        if (System.getProperty("docs.write") != null) {
            Files.writeString(file, StatePicture.svg());
        }
        assertEquals(StatePicture.svg(), Files.readString(file));
    }

    /** An example stands in a class that a test runs, or can be run as it is. */
    @ParameterizedTest
    @MethodSource("io.gossip.docs.Page#all")
    @Tag("long")
    void shouldShowJavaThatRuns(final Page page, @TempDir final Path folder) throws Exception {
        final Snippets others = new Snippets(folder);
        boolean isComplete = true;
        for (final Page.Block block : page.blocks()) {
            if (block.language().equals("java")) {
                final boolean isRun = sources.isRun(block.text());
                isComplete &= isRun;
                if (!isRun || block.text().startsWith("import ")) {
                    others.add(block.text());
                }
            }
        }
        if (!isComplete) {
            page.linkedClasses().forEach(others::add);
            others.run();
        }
    }

    @ParameterizedTest
    @MethodSource("io.gossip.docs.Page#all")
    void shouldCallTheCommandAsItIs(final Page page) throws IOException {
        assertEquals(List.of(), CommandCalls.mistakes(page));
    }

    @Test
    void shouldReadWhatPagesHave() throws IOException {
        final List<Page.Block> blocks =
                Page.all().stream().flatMap(page -> page.blocks().stream()).toList();
        assertTrue(
                blocks.stream().filter(block -> block.language().equals("java")).count() > 15, blocks::toString);
        assertTrue(Page.all().stream()
                        .mapToInt(page -> CommandCalls.lines(page).size())
                        .sum()
                > 8);
    }
}
