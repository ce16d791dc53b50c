package io.gossip.it.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.NodeId;
import io.gossip.docs.LinkedExample;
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

/** Saves a program that a page prints or links outside the checkout, and runs it as a user does. */
@Tag("long")
@Tag("platform")
class FirstProgramsIT {
    @TempDir
    Path directory;

    @Test
    void shouldRunTheProgramOfTheReadme() throws IOException {
        assertPrints(
                "a=primary",
                firstProgram("README.md"),
                ConsumerBuild.ROOT.resolve("gossip-cli/target/gossip.jar").toString());
    }

    @Test
    void shouldReplicateAStoreWithoutTheCore() throws Exception {
        assertPrints(
                "a is standby\na is primary",
                firstProgram("docs/store-library.md"),
                classPathOf(OwnerStore.class, NodeId.class, DirectBuffer.class));
    }

    @Test
    void shouldReadThePercentilesOfACluster() throws Exception {
        assertPrints(
                "5 200",
                linkedProgram("docs/store.md", "ClusterLatency"),
                ConsumerBuild.ROOT.resolve("gossip-cli/target/gossip.jar")
                        + File.pathSeparator
                        + classPathOf(Histogram.class));
    }

    @Test
    void shouldPublishABurstOfEvents() throws IOException {
        assertPrints("received all: true", linkedProgram("docs/messages.md", "Burst"), UserClassPath.udp());
    }

    @Test
    void shouldReactToALostQuorum() throws IOException {
        assertPrints("working\npaused: SUSPECT_NOT_IN_QUORUM", firstProgram("docs/quorum.md"), UserClassPath.udp());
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

    private static String firstProgram(final String path) throws IOException {
        return ConsumerBuild.firstJava(Files.readString(ConsumerBuild.ROOT.resolve(path)));
    }

    private static String linkedProgram(final String path, final String type) throws IOException {
        return LinkedExample.source(ConsumerBuild.ROOT.resolve(path), type);
    }

    private void assertPrints(final String expected, final String source, final String classPath) throws IOException {
        Files.writeString(directory.resolve("Main.java"), source);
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
