package io.gossip.it.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.it.process.FinishedProcess;
import io.gossip.testkit.transport.TransportProviderContract;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** Follows "Writing a transport" in docs/transports.md as a user does. */
class TransportGuideIT {
    private static final Path PROJECT = ConsumerBuild.ROOT.resolve("gossip-it/src/consumers/write-a-transport");
    private static final Pattern ALL_PASSED = Pattern.compile("Tests run: (\\d+), Failures: 0, Errors: 0, Skipped: 0");

    @Test
    @Tag("long")
    void shouldPassTheWholeContractWhenCopiedOutOfTheCheckout(@TempDir final Path copy) throws IOException {
        Files.copy(PROJECT.resolve("pom.xml"), copy.resolve("pom.xml"));
        try (Stream<Path> files = Files.walk(PROJECT.resolve("src"))) {
            for (final Path file : files.toList()) {
                Files.copy(file, copy.resolve(PROJECT.relativize(file)));
            }
        }
        final FinishedProcess build = new OutsideProject(copy).maven("package");
        assertEquals(0, build.exitCode(), build::output);

        final Matcher passed = ALL_PASSED.matcher(
                Files.readString(copy.resolve("target/surefire-reports/pipe.PipeTransportTest.txt")));
        assertTrue(passed.find(), build::output);
        final long inherited = Stream.of(TransportProviderContract.class.getMethods())
                .filter(method ->
                        method.isAnnotationPresent(Test.class) || method.isAnnotationPresent(ParameterizedTest.class))
                .count();
        assertTrue(Integer.parseInt(passed.group(1)) > inherited, passed::group);
    }

    @Test
    void shouldShowTheTestAsItIs() throws IOException {
        final String page = Files.readString(ConsumerBuild.ROOT.resolve("docs/transports.md"));
        final String shown = ConsumerBuild.firstJava(page.substring(page.indexOf("## Writing a transport")));
        assertTrue(
                Files.readString(PROJECT.resolve("src/test/java/pipe/PipeTransportTest.java"))
                        .contains(shown),
                shown);
    }
}
