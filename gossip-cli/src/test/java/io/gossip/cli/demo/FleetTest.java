package io.gossip.cli.demo;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

@Timeout(60)
class FleetTest {
    @RepeatedTest(10)
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "a file that is open cannot be deleted")
    void shouldRemoveItsFolderWhileCommandsCreateFilesInIt() throws IOException, InterruptedException {
        final Fleet fleet = new Fleet(1);
        final CountDownLatch started = new CountDownLatch(1);
        final Thread commands = new Thread(() -> createFiles(fleet.folder.resolve("gossip"), started));
        commands.start();
        started.await();

        fleet.close();

        commands.join();
        assertFalse(Files.exists(fleet.folder));
    }

    private static void createFiles(final Path directory, final CountDownLatch started) {
        try {
            for (int i = 0; i < 50; i++) {
                Files.createTempFile(directory, ".lock", "");
                started.countDown();
            }
        } catch (final IOException e) {
            // The directory has been removed.
        }
    }
}
