package io.gossip.it.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows docs/testing.md as a user does: the page's POM and classes, unchanged, in a project outside this build. It uses the
 * {@code mvn} on the path if there is one, because the default plugins of an older Maven run no property and report success.
 */
@Tag("long")
class TestingGuideIT {
    private static final Pattern POM = Pattern.compile("(?s)```xml\n(<project.*?)```");
    private static final Pattern SOURCE_FILE = Pattern.compile("(?s)```java\n(import .*?)```");
    private static final Pattern TYPE_NAME = Pattern.compile("(?m)^(?:final )?(?:class|record) (\\w+)");
    private static final Pattern PRINTED_METHOD =
            Pattern.compile("(@\\S+\\s+void counterexample\\(\\) \\{\\s+mergeIsCommutative\\(.*\\s+})");

    /** Offers the local repository of this build as a remote one: Maven 3.8 cannot chain local repositories. */
    private static final String SETTINGS = """
            <settings>
              <profiles>
                <profile>
                  <id>downloaded</id>
                  <activation><activeByDefault>true</activeByDefault></activation>
                  <repositories><repository>REPOSITORY</repository></repositories>
                  <pluginRepositories><pluginRepository>REPOSITORY</pluginRepository></pluginRepositories>
                </profile>
              </profiles>
            </settings>
            """;

    @TempDir
    private Path folder;

    @Test
    void shouldPassAsShownAndFailWhenTheMergeIsBroken() throws IOException {
        final String page = Files.readString(ConsumerBuild.ROOT.resolve("docs/testing.md"));
        createProject(page);
        installThisBuild();

        final FinishedProcess sound = maven("-Djqwik.tries.default=20");
        assertEquals(0, sound.exitCode(), sound::output);
        assertTrue(page.contains("`Tests run: 12`"));
        assertPassed("OfferTest", "12");
        assertPassed("StoreMergeTest", "[1-9]\\d+");
        assertPassed("StoreUpdateTest", "1");
        assertPassed("LeastLoadedTest", "1");

        replace("Offer", "(byPrice == 0 ? shop.compareTo(other.shop) : byPrice) <= 0", "byPrice <= 0");
        final FinishedProcess broken = maven("-Dtest=OfferTest");
        assertNotEquals(0, broken.exitCode(), broken::output);

        final String method = find(PRINTED_METHOD, report("OfferTest"));
        replace("OfferTest", "ValueMergeLaws<Offer> {", "ValueMergeLaws<Offer> {\n" + method);
        final FinishedProcess pasted = maven("-Dtest=OfferTest#counterexample");
        assertTrue(pasted.output().contains("Tests run: 1, Failures: 1, Errors: 0"), pasted::output);
    }

    private void createProject(final String page) throws IOException {
        Files.createDirectories(source("Offer").getParent());
        // Marks the root of a build, in case the temporary folder lies within another one.
        Files.createDirectories(folder.resolve(".mvn"));
        Files.writeString(folder.resolve("pom.xml"), find(POM, page));
        for (final Matcher file = SOURCE_FILE.matcher(page); file.find(); ) {
            Files.writeString(source(find(TYPE_NAME, file.group(1))), file.group(1));
        }
    }

    private void installThisBuild() throws IOException {
        try (Stream<Path> files = Files.walk(ConsumerBuild.REPOSITORY.resolve("io/gossip"))) {
            for (final Path file : files.filter(path -> path.toString().matches(".*\\.(jar|pom)"))
                    .toList()) {
                final Path copy = folder.resolve("repository").resolve(ConsumerBuild.REPOSITORY.relativize(file));
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
        final String url =
                Path.of(System.getProperty("gossip.localRepository")).toUri().toString();
        final String repository = "<id>downloaded</id><url>" + url.replace("&", "&amp;")
                + "</url><releases><checksumPolicy>ignore</checksumPolicy></releases>";
        Files.writeString(folder.resolve("settings.xml"), SETTINGS.replace("REPOSITORY", repository));
    }

    private FinishedProcess maven(final String option) {
        final String shortLived = String.join(" ", JavaInstallation.SHORT_LIVED);
        final ProcessBuilder builder = new ProcessBuilder(
                        mavenCommand().toString(),
                        "--batch-mode",
                        "--no-transfer-progress",
                        "--show-version",
                        "--global-settings",
                        folder.resolve("settings.xml").toString(),
                        "-Dmaven.repo.local=" + folder.resolve("repository"),
                        "-DargLine=" + shortLived,
                        option,
                        "test")
                .directory(folder.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().merge("MAVEN_OPTS", shortLived, (given, added) -> given + " " + added);
        return FinishedProcess.run(builder);
    }

    private static Path mavenCommand() {
        final String suffix = System.getProperty("os.name").startsWith("Windows") ? ".cmd" : "";
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .map(directory -> Path.of(directory, "mvn" + suffix).toAbsolutePath())
                .filter(Files::isExecutable)
                .findFirst()
                .orElse(ConsumerBuild.ROOT.resolve("mvnw" + suffix));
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
