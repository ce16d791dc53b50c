package io.gossip.transport.aeron;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeAddress;
import io.gossip.spi.TransportConfiguration;
import io.gossip.spi.TransportException;
import io.gossip.spi.TransportProvider;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The oldest supported Aeron, whose jars the build copies. All other tests run on the newest. */
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class AeronVersionsTest {
    private static final Path OLDEST = Path.of(System.getProperty("basedir", ""), "target", "oldest-aeron");

    @TempDir
    private Path folder;

    private final List<String> warnings = new ArrayList<>();

    /** Runs two nodes with the oldest version of some libraries in front of the class path, and returns what they print. */
    private String runWithOldest(final String... libraries) throws IOException {
        final String classPath = Stream.concat(
                        Stream.of(libraries)
                                .map(name -> OLDEST.resolve(name + ".jar").toString()),
                        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                                .filter(entry -> Stream.of(libraries)
                                        .noneMatch(name ->
                                                new File(entry).getName().startsWith(name + "-"))))
                .collect(Collectors.joining(File.pathSeparator));
        final Path output = folder.resolve("output");
        final Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
                        "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
                        "-Xmx128m",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        classPath,
                        TwoNodesMain.class.getName(),
                        folder.toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        process.onExit().join();
        return Files.readString(output);
    }

    @Test
    @Tag("long")
    void shouldReplicateWithTheOldestVersion() throws IOException {
        final String output = runWithOldest("aeron-client", "aeron-driver", "agrona");
        assertTrue(output.contains("ipc=1 arrived=true") && output.contains("ipc=0 arrived=true"), output);
        assertFalse(output.contains("Aeron reported an error"), output);
    }

    @Test
    @Tag("long")
    void shouldNameTheVersionsWhenAgronaDoesNotFitAeron() throws IOException {
        final String output = runWithOldest("aeron-client", "aeron-driver");
        assertTrue(output.contains("refused: ") && output.contains("aeron-client=1.44.1"), output);
        assertTrue(output.contains("agrona=2.x needed=1.x"), output);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.43.0", "0.50.0"})
    void shouldNameBothVersionsWhenAeronIsTooOld(final String version) {
        final TransportException thrown = assertThrows(
                TransportException.class, () -> AeronVersions.require(version, version, true, warnings::add));
        assertTrue(thrown.getMessage().contains("found=" + version + " supported=1.44 to 1.51"), thrown::getMessage);
    }

    @Test
    void shouldAcceptLibrariesThatDoNotStateTheirVersion() {
        assertDoesNotThrow(
                () -> AeronVersions.require(AeronVersions.UNKNOWN, AeronVersions.UNKNOWN, true, warnings::add));
    }

    @Test
    void shouldNameBothVersionsWhenClientAndDriverDiffer() {
        final TransportException thrown = assertThrows(
                TransportException.class, () -> AeronVersions.require("1.50.0", "1.51.0", true, warnings::add));
        assertTrue(thrown.getMessage().contains("aeron-client=1.50.0 aeron-driver=1.51.0"), thrown::getMessage);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.52.0", "2.0.0"})
    void shouldOnlyWarnOfANewerVersion(final String version) {
        AeronVersions.require("1.51.3", "1.51.3", true, warnings::add);
        AeronVersions.require(version, version, true, warnings::add);
        assertEquals(1, warnings.size());
        assertTrue(warnings.get(0).contains("found=" + version + " supported=1.44 to 1.51"), warnings::toString);
    }

    @Test
    void shouldNameBothVersionsWhenLinkageFails() {
        final TransportProvider provider = AeronTransportProvider.reconnecting(() -> {
            throw new NoSuchMethodError("connect");
        });
        final String message = assertThrows(
                        TransportException.class,
                        () -> provider.open(new TransportConfiguration(
                                new NodeAddress("127.0.0.1", 0), Optional.empty(), Map.of())))
                .getMessage();
        assertTrue(message.contains("aeron-client=1.51.0") && message.contains("supported=1.44 to 1.51"), message);
    }
}
