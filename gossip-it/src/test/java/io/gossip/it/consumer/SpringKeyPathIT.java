package io.gossip.it.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.GossipKeys;
import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import io.gossip.it.process.PrintingProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Starts a servlet application, whose context resolves paths differently from that of other applications. */
@Timeout(value = 1_200, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
class SpringKeyPathIT {
    @TempDir
    private Path folder;

    @Test
    void shouldStartWhenTheKeysAreOutsideTheWorkingDirectory() throws IOException {
        assertStarts("spring-boot-3", "../secrets/keys", "secrets/keys");
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({
        "spring-boot-4, ../secrets/keys, secrets/keys",
        "spring-boot-3, file:../secrets/keys, secrets/keys",
        "spring-boot-3, classpath:keys, classes/keys",
        "spring-boot-3, keys, work/keys"
    })
    void shouldReadTheFileThatThePathNames(final String project, final String path, final String file)
            throws IOException {
        assertStarts(project, path, file);
    }

    /** Only the expected file has a valid key, so the node cannot start with another. */
    private void assertStarts(final String project, final String path, final String expected) throws IOException {
        final FinishedProcess build = ConsumerBuild.run();
        assertEquals(0, build.exitCode(), () -> build.output() + build.errors());
        for (final String name : new String[] {"secrets", "classes", "work"}) {
            Files.writeString(Files.createDirectory(folder.resolve(name)).resolve("keys"), "invalid");
        }
        Files.writeString(folder.resolve(expected), GossipKeys.newKey());
        final ProcessBuilder command = new ProcessBuilder(
                        JavaInstallation.current().launcher(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Dloader.path=" + folder.resolve("classes"),
                        "-cp",
                        ConsumerBuild.DIRECTORY
                                .resolve(project + "/target/consumer.jar")
                                .toAbsolutePath()
                                .toString(),
                        "org.springframework.boot.loader.launch.PropertiesLauncher",
                        "--server.address=127.0.0.1",
                        "--server.port=0",
                        "--gossip.node-id=shop",
                        "--gossip.bind=127.0.0.1:0",
                        "--gossip.require-keys=true",
                        "--gossip.keys=" + path)
                .directory(folder.resolve("work").toFile())
                .redirectErrorStream(true);
        final PrintingProcess shop = new PrintingProcess(project, command.start(), line -> {}, () -> {});
        shop.begin();
        try {
            shop.await("now UP.");
        } finally {
            shop.kill();
        }
    }
}
