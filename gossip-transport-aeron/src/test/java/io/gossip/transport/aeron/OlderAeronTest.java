package io.gossip.transport.aeron;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.AeronVersion;
import io.gossip.jqwik.DriverFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs {@link ThreeNodesMain} on each supported minor version of Aeron. */
@Tag("long")
@Tag("full")
@Tag("platform")
class OlderAeronTest {
    @DriverFolder
    private Path folder;

    private String run(final List<String> java, final String... options) throws IOException, InterruptedException {
        final List<String> command = new ArrayList<>(java);
        command.add(ThreeNodesMain.class.getName());
        command.addAll(List.of(options));
        final Path output = folder.resolve("output");
        final Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertTrue(process.waitFor(3, TimeUnit.MINUTES), "the program has not ended");
        } finally {
            process.destroyForcibly();
        }
        return Files.readString(output);
    }

    private static void assertWorks(final String output) {
        assertTrue(output.contains("taken port: address in use"), output);
        assertTrue(output.contains("replicated=true") && output.contains("usedIpc=true"), output);
        // The only errors that Aeron may report are those of the channel whose port is taken.
        assertEquals(
                List.of(),
                output.lines()
                        .filter(line -> line.contains("Aeron reported an error") && !line.contains("channel error"))
                        .toList());
    }

    @Test
    void shouldCoverTheSupportedRange() {
        final int first = Integer.parseInt(OlderAeron.V1_44.version().substring(2, 4));
        final int last = first + OlderAeron.values().length - 1;
        assertEquals(AeronVersions.SUPPORTED, "1." + first + " to 1." + last + " and 1." + AeronVersion.MINOR_VERSION);
    }

    @ParameterizedTest
    @EnumSource
    void shouldRefuseATakenPortAndThenReplicate(final OlderAeron aeron) throws Exception {
        final String output = run(aeron.java(), "embeddedDirectory=" + folder);
        if (aeron == OlderAeron.V1_47) {
            // Agrona 2.0 calls a method of the JDK's internal Unsafe whose signature has changed in JDK 25.
            assertTrue(output.contains("refused: ") && output.contains("agrona=2.0.1"), output);
        } else {
            assertWorks(output);
        }
    }

    @Test
    void shouldRefuseATakenPortAndThenReplicateWithTheNewestVersion() throws Exception {
        assertWorks(run(OlderAeron.V1_50.javaWith(), "embeddedDirectory=" + folder));
    }

    /** Only a driver with a receiver thread reports the failure after it has confirmed the subscription. */
    @Test
    void shouldRefuseATakenPortWhenAnOldEmbeddedDriverHasThreads() throws Exception {
        assertWorks(run(OlderAeron.V1_48.java(), "embeddedDirectory=" + folder, "threadingMode=SHARED_NETWORK"));
    }

    @Test
    void shouldWorkAndWarnWhenTheExternalDriverIsOld() throws Exception {
        final Path directory = folder.resolve("driver");
        try (DriverProcess driver = new DriverProcess(directory)) {
            driver.start(OlderAeron.V1_44);
            final String output =
                    run(OlderAeron.V1_50.javaWith(), "aeronDirectory=" + directory, "driverTimeoutMs=30000");
            assertWorks(output);
            assertTrue(output.contains("cannot revoke") && output.contains("found=1.44.1"), output);
        }
    }

    @Test
    void shouldNameTheVersionsWhenAgronaDoesNotFitAeron() throws Exception {
        final String output =
                run(OlderAeron.V1_44.javaWith("aeron-client", "aeron-driver"), "embeddedDirectory=" + folder);
        assertTrue(output.contains("refused: ") && output.contains("aeron-client=1.44.1"), output);
        assertTrue(output.contains("agrona=2.x needed=1.x"), output);
        assertFalse(output.contains("replicated"), output);
    }
}
