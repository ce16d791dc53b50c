package io.gossip.it.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.NodeId;
import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import io.gossip.it.process.UserClassPath;
import io.gossip.store.OwnerStore;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.StringJoiner;
import org.HdrHistogram.Histogram;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Saves the first program of a page or section outside the checkout, and runs it as a user does. */
@Tag("long")
@Tag("platform")
class FirstProgramsIT {
    @TempDir
    Path directory;

    @Test
    void shouldRunTheProgramOfTheReadme() throws IOException {
        assertPrints(
                "a=primary",
                page("README.md"),
                ConsumerBuild.ROOT.resolve("gossip-cli/target/gossip.jar").toString());
    }

    @Test
    void shouldReplicateAStoreWithoutTheCore() throws Exception {
        assertPrints(
                "a is standby\na is primary",
                page("docs/store-library.md"),
                classPathOf(OwnerStore.class, NodeId.class, DirectBuffer.class));
    }

    @Test
    void shouldReadThePercentilesOfACluster() throws Exception {
        final String page = page("docs/store.md");
        assertPrints(
                "5 200",
                page.substring(page.indexOf("## Percentiles")),
                ConsumerBuild.ROOT.resolve("gossip-cli/target/gossip.jar")
                        + File.pathSeparator
                        + classPathOf(Histogram.class));
    }

    @Test
    void shouldPublishABurstOfEvents() throws IOException {
        final String page = page("docs/messages.md");
        assertPrints("received all: true", page.substring(page.indexOf("## Publishing a burst")), UserClassPath.udp());
    }

    @Test
    void shouldReactToALostQuorum() throws IOException {
        assertPrints("working\npaused: SUSPECT_NOT_IN_QUORUM", page("docs/quorum.md"), UserClassPath.udp());
    }

    private static String classPathOf(final Class<?>... types) throws Exception {
        final StringJoiner classPath = new StringJoiner(File.pathSeparator);
        for (final Class<?> type : types) {
            classPath.add(Path.of(type.getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .toString());
        }
        return classPath.toString();
    }

    private static String page(final String path) throws IOException {
        return Files.readString(ConsumerBuild.ROOT.resolve(path));
    }

    private void assertPrints(final String expected, final String page, final String classPath) throws IOException {
        Files.writeString(directory.resolve("Main.java"), ConsumerBuild.firstJava(page));
        final FinishedProcess run = FinishedProcess.run(new ProcessBuilder(
                        JavaInstallation.current().launcher(),
                        JavaInstallation.errorsOnly(),
                        "-Dio.gossip.transport=udp",
                        "-cp",
                        classPath,
                        "Main.java")
                .directory(directory.toFile()));
        assertEquals(expected.lines().toList(), run.output().strip().lines().toList(), run::errors);
    }
}
