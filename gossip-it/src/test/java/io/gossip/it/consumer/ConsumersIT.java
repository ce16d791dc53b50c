package io.gossip.it.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import io.gossip.testkit.laws.CodecLaws;
import io.gossip.testkit.laws.ValueMergeLaws;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Property;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A user adds one dependency and pastes the README's example: it compiles, runs and is silent, in any way. Others
 * pick one of two transports, or write one.
 */
@Timeout(value = 1_200, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Order(1)
@Execution(ExecutionMode.CONCURRENT)
@Tag("long")
class ConsumersIT {
    private static final Pattern DEPENDENCY =
            Pattern.compile("[+\\\\]- ([^:]+:[^:]+):jar:[^:]+:(?:compile|runtime)", Pattern.MULTILINE);

    private static final Pattern UNUSED = Pattern.compile(" (io\\.gossip\\.(core\\.(metric|seal)|store\\.journal"
            + "|duties|grpc|http|memberlist|micrometer|services|spi\\.duty)"
            + "|io\\.(grpc|micrometer)|com\\.sun\\.net\\.httpserver|net\\.openhft)\\.");
    private static final Pattern TESTS_RUN =
            Pattern.compile("Tests run: (\\d+), Failures: (\\d+), Errors: (\\d+), Skipped: (\\d+)");

    @BeforeAll
    static void build() throws IOException {
        final FinishedProcess build = ConsumerBuild.run();
        assertEquals(0, build.exitCode(), () -> build.output() + build.errors());
    }

    @ParameterizedTest
    @EnumSource
    void shouldRunItsExampleAndBeSilentOtherwise(final Consumer consumer) {
        final List<String> command = new ArrayList<>(JavaInstallation.SHORT_LIVED);
        command.add(0, JavaInstallation.current().launcher());
        command.add(JavaInstallation.errorsOnly());
        command.addAll(consumer.arguments());
        final FinishedProcess run = FinishedProcess.run(new ProcessBuilder(command));
        assertEquals(new FinishedProcess(command, 0, consumer.output().replace("\n", System.lineSeparator()), ""), run);
    }

    @ParameterizedTest
    @EnumSource
    void shouldGetTheCoreAndNothingThatItDoesNotNeed(final Consumer consumer) throws IOException {
        final Set<String> resolved = DEPENDENCY
                .matcher(Files.readString(consumer.tree()))
                .results()
                .map(result -> result.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
        assertEquals(consumer.dependencies(), resolved);
        assertEquals(resolved.size(), jars(consumer.libraries()).size());
    }

    /** All modules are there, and cost no time to whoever has no use for them. */
    @Test
    void shouldLoadNoClassOfWhatItDoesNotUse() {
        final List<String> command = new ArrayList<>(Consumer.ADD_ONS.onClassPath("consumer.Main"));
        command.addAll(0, JavaInstallation.SHORT_LIVED);
        command.addAll(0, List.of(JavaInstallation.current().launcher(), "-Xlog:class+load"));
        final String loaded = FinishedProcess.run(new ProcessBuilder(command)).output();
        assertTrue(loaded.contains(" io.gossip.core.node."), loaded);
        assertEquals(
                List.of(),
                loaded.lines().filter(line -> UNUSED.matcher(line).find()).toList());
    }

    /** Under plain "mvn test", with the class of docs/testing.md. */
    @Test
    void shouldHaveRunAllLawsOfATypeOfTheUsersOwn() throws IOException {
        final Matcher ran = TESTS_RUN.matcher(lawsOf("laws"));
        assertTrue(ran.find(), ran::toString);
        final long laws = Stream.<Class<?>>of(CodecLaws.class, ValueMergeLaws.class)
                .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                .filter(method -> method.isAnnotationPresent(Property.class))
                .count();
        assertEquals(
                laws + ", 0, 0, 0", ran.group(1) + ", " + ran.group(2) + ", " + ran.group(3) + ", " + ran.group(4));
    }

    @Test
    void shouldHaveShownASmallCounterexampleForEachMistake() throws IOException {
        final String report = lawsOf("broken-laws");
        for (final String counterexample : List.of(
                "mergeIsCommutative\\(new OfferTest.Offer\\(0L, \".?.?\"\\), new OfferTest.Offer\\(0L, \".?.?\"\\)\\);",
                "decodesWhatItEncoded\\(new OfferTest.Offer\\(0L, \"\\\\[nr]\"\\), 0\\);")) {
            assertTrue(Pattern.compile(counterexample).matcher(report).find(), () -> counterexample + " in " + report);
        }
    }

    private static String lawsOf(final String project) throws IOException {
        return Files.readString(
                ConsumerBuild.DIRECTORY.resolve(project).resolve("target/surefire-reports/consumer.OfferTest.txt"));
    }

    /** Not of an earlier build that somebody has installed. */
    @ParameterizedTest
    @EnumSource
    void shouldBeBuiltFromWhatThisBuildHasMade(final Consumer consumer) throws IOException {
        for (final Path jar : jars(consumer.libraries())) {
            final String name = jar.getFileName().toString();
            if (name.startsWith("gossip-")) {
                final Path made = jars(ConsumerBuild.REPOSITORY).stream()
                        .filter(path -> path.endsWith(name))
                        .findFirst()
                        .orElseThrow(() -> new AssertionError("not made by this build: " + name));
                assertEquals(-1, Files.mismatch(jar, made), name);
            }
        }
    }

    private static List<Path> jars(final Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.toString().endsWith(".jar")).toList();
        }
    }
}
