package io.gossip.it.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.docs.LinkedExample;
import io.gossip.it.process.FinishedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows docs/testing.md as a user does: the page's POM and classes, unchanged, in a project outside this build.
 */
@Tag("long")
class TestingGuideIT {
    private static final Path PAGE = ConsumerBuild.ROOT.resolve("docs/testing.md");
    private static final Pattern POM = Pattern.compile("(?s)```xml\n(<project.*?)```");
    private static final Pattern SOURCE_FILE = Pattern.compile("(?s)```java\n(import .*?)```");
    private static final Pattern TYPE_NAME = Pattern.compile("(?m)^(?:final )?(?:class|record) (\\w+)");
    private static final Pattern PRINTED_METHOD =
            Pattern.compile("(@\\S+\\s+void counterexample\\(\\) \\{\\s+mergeIsCommutative\\(.*\\s+})");

    @TempDir
    private Path folder;

    @Test
    void shouldPassAsShownAndFailWhenTheMergeIsBroken() throws IOException {
        final String page = Files.readString(PAGE);
        createProject(page);
        final OutsideProject project = new OutsideProject(folder);

        final FinishedProcess sound = project.maven("-Djqwik.tries.default=20", "test");
        assertEquals(0, sound.exitCode(), sound::output);
        assertTrue(page.contains("`Tests run: 12`"));
        assertPassed("OfferTest", "12");
        assertPassed("StoreMergeTest", "[1-9]\\d+");
        assertPassed("StoreUpdateTest", "1");
        assertPassed("LeastLoadedTest", "1");

        replace("Offer", "(byPrice == 0 ? shop.compareTo(other.shop) : byPrice) <= 0", "byPrice <= 0");
        final FinishedProcess broken = project.maven("-Dtest=OfferTest", "test");
        assertNotEquals(0, broken.exitCode(), broken::output);

        final String method = find(PRINTED_METHOD, report("OfferTest"));
        replace("OfferTest", "ValueMergeLaws<Offer> {", "ValueMergeLaws<Offer> {\n" + method);
        final FinishedProcess pasted = project.maven("-Dtest=OfferTest#counterexample", "test");
        assertTrue(pasted.output().contains("Tests run: 1, Failures: 1, Errors: 0"), pasted::output);
    }

    private void createProject(final String page) throws IOException {
        Files.createDirectories(source("Offer").getParent());
        Files.writeString(folder.resolve("pom.xml"), find(POM, page));
        for (final Matcher file = SOURCE_FILE.matcher(page); file.find(); ) {
            Files.writeString(source(find(TYPE_NAME, file.group(1))), file.group(1));
        }
        for (final String type : List.of("StoreUpdateTest", "LeastLoaded")) {
            Files.writeString(source(type), LinkedExample.source(PAGE, type));
        }
    }

    private void assertPassed(final String test, final String count) throws IOException {
        find(Pattern.compile("Tests run: (" + count + "), Failures: 0, Errors: 0, Skipped: 0"), report(test));
    }

    private String report(final String test) throws IOException {
        return Files.readString(folder.resolve("target/surefire-reports/" + test + ".txt"));
    }

    private Path source(final String type) {
        return folder.resolve("src/test/java/" + type + ".java");
    }

    private void replace(final String type, final String before, final String after) throws IOException {
        final String text = Files.readString(source(type));
        assertTrue(text.contains(before), text);
        Files.writeString(source(type), text.replace(before, after));
    }

    private static String find(final Pattern pattern, final String text) {
        final Matcher found = pattern.matcher(text);
        assertTrue(found.find(), () -> pattern + " is not in " + text);
        return found.group(1);
    }
}
