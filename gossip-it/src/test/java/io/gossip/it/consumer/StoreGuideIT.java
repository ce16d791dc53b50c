package io.gossip.it.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.NodeId;
import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import io.gossip.store.OwnerStore;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.StringJoiner;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/store-library.md as a user does. */
class StoreGuideIT {
    @Test
    void shouldRunOutsideTheCheckoutWithoutTheCore(@TempDir final Path directory) throws Exception {
        final String page = Files.readString(ConsumerBuild.ROOT.resolve("docs/store-library.md"));
        Files.writeString(directory.resolve("TwoStores.java"), ConsumerBuild.firstJava(page));
        final StringJoiner classPath = new StringJoiner(File.pathSeparator);
        for (final Class<?> type : List.of(OwnerStore.class, NodeId.class, DirectBuffer.class)) {
            classPath.add(Path.of(type.getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .toString());
        }

        final FinishedProcess run = FinishedProcess.run(new ProcessBuilder(
                        JavaInstallation.current().launcher(),
                        JavaInstallation.errorsOnly(),
                        "-cp",
                        classPath.toString(),
                        "TwoStores.java")
                .directory(directory.toFile()));

        assertEquals("42", run.output().strip(), run::errors);
    }
}
