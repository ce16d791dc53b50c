package io.gossip.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Of all modules: no test is left out of the build, none sleeps, slow on a quiet machine and wrong on a busy one, and each has the same values
 * every time, so that a build which was good once is good again.
 */
class TestSourcesTest {
    private static final Pattern SLEEP = Pattern.compile("\\bThread\\s*(\\.|::)\\s*sleep\\b|\\.\\s*sleep\\s*\\(");

    private static final Pattern CHANCE =
            Pattern.compile("new \\w*Random\\((\\)|System\\.)|\\bThreadLocalRandom\\.current\\b"
                    + "|\\bMath\\.random\\b|\\bUUID\\.randomUUID\\b|(?i:seed)\\s*=\\s*System\\.");

    private static final Pattern TEST = Pattern.compile(
            "^\\s*@(Test|ParameterizedTest|RepeatedTest|TestFactory|Property|Example)\\b", Pattern.MULTILINE);

    /** What the build runs: surefire's includes in the root pom, and the integration tests. */
    private static final Pattern RUN = Pattern.compile("(Test|Properties|Simulation|IT)\\.java$");

    private static final Pattern BASE_CLASS = Pattern.compile("^(public )?abstract class ", Pattern.MULTILINE);

    /** Sleeps in a method that nobody calls, to show that the protocol may not. */
    private static final String OFFENDER = "ThreadOffender.java";

    /** Do the rest of what it may not. */
    private static final Path OFFENDERS = Path.of("architecture", "offender");

    @Test
    void shouldNotSleep() throws IOException {
        final List<Path> sources = testSources();
        assertFalse(sources.isEmpty());
        assertEquals(
                List.of(),
                sources.stream()
                        .filter(source -> !source.endsWith(OFFENDER))
                        .filter(source -> sleeps(read(source)))
                        .toList());
    }

    @Test
    void shouldFindSleepWhenThereIsOne() throws IOException {
        assertTrue(testSources().stream()
                .filter(source -> source.endsWith(OFFENDER))
                .allMatch(source -> sleeps(read(source))));
        assertTrue(sleeps("Thread." + "sleep(10);"));
        assertTrue(sleeps("Thread::" + "sleep"));
        assertFalse(sleeps("SleepingIdleStrategy sleep = null;"));
    }

    @Test
    void shouldDrawNothingThatNobodyCanDrawAgain() throws IOException {
        final Path contracts = GossipModule.TESTKIT.directory().resolve("src/main/java");
        assertEquals(
                List.of(),
                Stream.concat(testSources().stream(), walk(contracts))
                        .filter(source -> !source.getParent().endsWith(OFFENDERS))
                        .filter(source -> CHANCE.matcher(read(source)).find())
                        .toList());
    }

    @Test
    void shouldFindWhatIsDrawnByChance() {
        for (final String text : List.of(
                "new " + "Random()",
                "new " + "SplittableRandom(System.nanoTime())",
                "ThreadLocalRandom" + ".current()",
                "long seed " + "= System.nanoTime()")) {
            assertTrue(CHANCE.matcher(text).find(), text);
        }
        assertFalse(CHANCE.matcher("new SplittableRandom(seed)").find());
    }

    /** It is on the class path wherever properties can run: without it jqwik draws others each time. */
    @Test
    void shouldHaveOneSeedForAllProperties() {
        final List<GossipModule> withProperties = Stream.of(GossipModule.values())
                .filter(module -> dependsOn(module, "jqwik"))
                .toList();
        assertTrue(withProperties.contains(GossipModule.CORE));
        assertEquals(
                List.of(),
                withProperties.stream()
                        .filter(module -> !dependsOn(module, "gossip-jqwik"))
                        .toList());
    }

    private static boolean dependsOn(final GossipModule module, final String artifact) {
        return read(module.directory().resolve("pom.xml")).contains("<artifactId>" + artifact + "</artifactId>");
    }

    @Test
    void shouldBeNamedSoThatTheBuildRunsThem() throws IOException {
        assertEquals(
                List.of(),
                testSources().stream()
                        .filter(source -> TEST.matcher(read(source)).find())
                        .filter(source -> !BASE_CLASS.matcher(read(source)).find())
                        .filter(source -> !RUN.matcher(source.toString()).find())
                        .toList());
    }

    @Test
    void shouldFindTestsWhenLookingForTheirNames() throws IOException {
        assertTrue(testSources().stream()
                .filter(source -> source.endsWith("TestSourcesTest.java"))
                .allMatch(source -> TEST.matcher(read(source)).find()));
        assertFalse(RUN.matcher("StoreChecks.java").find());
    }

    private static boolean sleeps(final String text) {
        return SLEEP.matcher(text).find();
    }

    private static List<Path> testSources() throws IOException {
        try (Stream<Path> directories = Files.walk(GossipModule.root(), 2)) {
            return directories
                    .map(directory -> directory.resolve("src/test/java"))
                    .filter(Files::isDirectory)
                    .flatMap(TestSourcesTest::walk)
                    .filter(file -> file.toString().endsWith(".java"))
                    .toList();
        }
    }

    private static Stream<Path> walk(final Path directory) {
        try {
            return Files.walk(directory).filter(Files::isRegularFile);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String read(final Path source) {
        try {
            return Files.readString(source);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
