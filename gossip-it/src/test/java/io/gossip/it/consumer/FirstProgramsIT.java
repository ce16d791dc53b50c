package io.gossip.it.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.NodeId;
import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import io.gossip.store.OwnerStore;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.StringJoiner;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Saves the first program of a page outside the checkout, and runs it as a user does. */
@Tag("long")
@Tag("platform")
class FirstProgramsIT {
    @TempDir
    Path directory;

    @Test
    void shouldRunTheProgramOfTheReadme() throws IOException {
        assertPrints(
                "a=primary",
                "README.md",
                ConsumerBuild.ROOT.resolve("gossip-cli/target/gossip.jar").toString());
    }

    @Test
    void shouldReplicateAStoreWithoutTheCore() throws Exception {
        final StringJoiner classPath = new StringJoiner(File.pathSeparator);
        for (final Class<?> type : List.of(OwnerStore.class, NodeId.class, DirectBuffer.class)) {
            classPath.add(Path.of(type.getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .toString());
        }
        assertPrints("42", "docs/store-library.md", classPath.toString());
    }

    private void assertPrints(final String expected, final String page, final String classPath) throws IOException {
        Files.writeString(
                directory.resolve("Main.java"),
                ConsumerBuild.firstJava(Files.readString(ConsumerBuild.ROOT.resolve(page))));
        final FinishedProcess run = FinishedProcess.run(new ProcessBuilder(
                        JavaInstallation.current().launcher(),
                        JavaInstallation.errorsOnly(),
                        "-Dio.gossip.transport=udp",
                        "-cp",
                        classPath,
                        "Main.java")
                .directory(directory.toFile()));
        assertEquals(expected, run.output().strip(), run::errors);
    }
}
