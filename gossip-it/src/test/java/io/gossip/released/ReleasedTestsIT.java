package io.gossip.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.it.process.FinishedProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/**
 * Runs a release's own {@link PublicApiTests} against this build, unchanged and as compiled against the release. CONTRIBUTING.md has the
 * command. The release's {@code test-exceptions.txt} lists the tests that are left out, with the reasons.
 */
@EnabledIfSystemProperty(named = "released", matches = ".+", disabledReason = "runs with -Dreleased=COMMIT")
class ReleasedTestsIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(45);
    private static final String REPORTS = "surefire-reports";

    private final Release release = Release.of(System.getProperty("released"));
    private final Path checkout =
            Path.of(System.getProperty("basedir", "")).toAbsolutePath().getParent();
    private final CommitBuilder builder = new CommitBuilder(checkout, release.commit());
    private final Path sources = checkout.resolve("target/released-tests").resolve(release.commit());
    private final Path testClasses = sources.resolve("public-tests.txt");
    private final Path internalMethods = sources.resolve("internal-tests.txt");

    @Test
    void shouldPassThePublicApiTestsOfTheRelease() throws Exception {
        if (!Files.exists(testClasses)) {
            compileRelease();
        }
        for (final Path target : targets()) {
            CommitBuilder.delete(target.resolve(REPORTS));
            replaceClasses(target);
        }
        final FinishedProcess maven = runTests();
        final Path log = Files.writeString(sources.resolve("maven.log"), maven.output() + maven.errors());
        final Map<String, String> failures = new TreeMap<>();
        int tests = 0;
        for (final Path report : find(5, "TEST-.*\\.xml")) {
            tests += readReport(report, failures);
        }
        failures.forEach((test, message) -> System.out.println(test + "\n    " + message));
        System.out.println("release=" + release + " tests=" + tests + " failed=" + failures.size() + " log=" + log);
        assertEquals(0, failures.size(), "restore the behaviour, or add a justified exception");
        assertEquals(0, maven.exitCode(), "the release's build failed");
        // With failures ignored, Maven also succeeds when a test JVM crashes or cannot load a test class.
        assertTrue(tests > 0 && !maven.output().contains("SurefireBooterForkException"), "not all tests have run");
    }

    private void compileRelease() throws IOException {
        CommitBuilder.delete(sources);
        builder.export(Files.createDirectories(sources));
        // Surefire would add the POM's patterns to the selected tests.
        final Path pom = sources.resolve("pom.xml");
        Files.writeString(pom, Files.readString(pom).replaceAll("<include>\\*\\*/\\*\\w+\\.java</include>", ""));
        // With -Dlong, this also fetches the older versions of Aeron that the long tests need.
        CommitBuilder.requireSuccess(FinishedProcess.run(builder.maven(sources, "-Dlong", "test-compile"), TIMEOUT));
        final PublicApiTests tests = new PublicApiTests(targets());
        Files.write(internalMethods, tests.internalMethods());
        Files.write(testClasses, tests.classes());
    }

    private FinishedProcess runTests() throws IOException {
        final String only = System.getProperty("released.only", "");
        final List<String> included = Files.readAllLines(testClasses).stream()
                .filter(name -> name.matches(".*(" + only + ")"))
                .toList();
        assertTrue(!included.isEmpty(), "no test class matches, released.only=" + only);
        final List<String> excluded = new ArrayList<>(Files.readAllLines(internalMethods));
        excluded.addAll(release.lines("test-exceptions.txt"));
        // The compile phase does nothing here, but Maven resolves a module to its classes only after that phase.
        return FinishedProcess.run(
                builder.maven(
                        sources,
                        "-Dmaven.main.skip=true",
                        "-Dmaven.resources.skip=true",
                        "-Dexec.skip=true",
                        "-Dmaven.test.failure.ignore=true",
                        // Several JVMs each take one class at a time. A single one would run a dozen
                        // classes of Aeron tests at once, and their drivers would starve.
                        "-Dtest.jvms=2",
                        "-Dtries=100",
                        // After release 7, many tests of the public API have the tag "long".
                        "-DexcludedGroups=" + (release.compareTo(Release.SEVENTH) > 0 ? "" : "long"),
                        "-Dsurefire.includesFile=" + Files.write(sources.resolve("included.txt"), included),
                        "-Dsurefire.excludesFile=" + Files.write(sources.resolve("excluded.txt"), excluded),
                        "compile",
                        "surefire:test"),
                TIMEOUT);
    }

    /** Replaces the main classes of a module with those of this build, which this JVM has as a jar or as a folder. */
    private static void replaceClasses(final Path target) throws IOException {
        final Path classes = target.resolve("classes");
        final Path module = target.getParent().getFileName().resolve("target");
        for (final String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            final Path current = Path.of(entry).toAbsolutePath();
            if (current.getParent().endsWith(module) && Files.exists(current) && !current.endsWith("test-classes")) {
                CommitBuilder.delete(classes);
                try (FileSystem jar = Files.isDirectory(current) ? null : FileSystems.newFileSystem(current)) {
                    CommitBuilder.copy(jar == null ? current : jar.getPath("/"), classes);
                }
                return;
            }
        }
        assertTrue(!Files.exists(classes.resolve("module-info.class")), "build with -am; not in this build: " + module);
    }

    /** Adds the failures of a Surefire report by {@code class#method}, and returns its number of tests. */
    private static int readReport(final Path report, final Map<String, String> failures) throws Exception {
        final Element suite = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(report.toFile())
                .getDocumentElement();
        for (final String kind : List.of("failure", "error")) {
            final NodeList found = suite.getElementsByTagName(kind);
            for (int i = 0; i < found.getLength(); i++) {
                final Element test = (Element) found.item(i).getParentNode();
                failures.putIfAbsent(
                        test.getAttribute("classname")
                                + '#'
                                + test.getAttribute("name").replaceAll("\\W.*", ""),
                        found.item(i)
                                .getTextContent()
                                .strip()
                                .replaceAll("(?s)\\R\\tat .*", "")
                                .replaceAll("\\s+", " "));
            }
        }
        return suite.getElementsByTagName("testcase").getLength();
    }

    private List<Path> targets() throws IOException {
        return find(3, "target");
    }

    private List<Path> find(final int depth, final String name) throws IOException {
        try (Stream<Path> files = Files.walk(sources, depth)) {
            return files.filter(file -> file.getFileName().toString().matches(name))
                    .toList();
        }
    }
}
