package io.gossip.transport.aeron.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aeron.Subscription;
import io.gossip.jqwik.DriverFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DriverConnectionTest {
    private static final String CHANNEL = "aeron:ipc";
    private static final int STREAM = 1;
    private static final int INTERRUPTS = 10_000;

    @DriverFolder
    private Path folder;

    private DriverConnection open() {
        return OwnedClient.open(
                new DriverSettings(
                        Optional.empty(), folder, 5_000, TimeUnit.MILLISECONDS.toNanos(1), DriverSettings.INVOKER),
                new DriverEvents() {
                    @Override
                    public void onDriverError(final Throwable error) {}

                    @Override
                    public void onConnectFailed(final RuntimeException error) {}
                });
    }

    @Test
    @Tag("long")
    @Tag("platform")
    void shouldBeThereForAThreadThatIsInterruptedMeanwhile() {
        final Thread opener = Thread.currentThread();
        final AtomicBoolean isOpen = new AtomicBoolean();
        final Thread interrupter = new Thread(() -> {
            for (int i = 0; i < INTERRUPTS && !isOpen.get(); i++) {
                opener.interrupt();
                LockSupport.parkNanos(1);
            }
        });
        interrupter.start();
        try (DriverConnection connection = open()) {
            isOpen.set(true);
            assertTrue(Thread.interrupted());
            while (interrupter.isAlive()) {
                Thread.onSpinWait();
            }
            Thread.interrupted();
            connection.work(0);
            assertFalse(connection.isLost());
        }
    }

    /** Packets are in there, which are for no other user of the machine. */
    @Test
    void shouldKeepItsDirectoryToItself() throws IOException {
        assumeTrue(folder.getFileSystem().supportedFileAttributeViews().contains("posix"), "no rights here");
        try (DriverConnection connection = open()) {
            connection.work(0);
            try (Stream<Path> inside = Files.list(folder)) {
                final Path directory =
                        inside.filter(Files::isDirectory).findFirst().orElseThrow();
                assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(directory)));
            }
        }
    }

    /** What the driver says, it says once, and an interrupt has closed the file that it was about. */
    @Test
    @Tag("long")
    @Tag("platform")
    void shouldBeLostWhenAnInterruptHasBrokenWhatTheDriverSaid() {
        try (DriverConnection receiver = open();
                DriverConnection sender = open()) {
            final long subscription = receiver.aeron().asyncAddSubscription(CHANNEL, STREAM);
            Subscription added = null;
            while (added == null) {
                receiver.work(0);
                added = receiver.aeron().getSubscription(subscription);
            }
            final long publication = sender.aeron().asyncAddExclusivePublication(CHANNEL, STREAM);
            while (sender.aeron().getExclusivePublication(publication) == null) {
                sender.work(0);
            }
            assertFalse(receiver.isLost());
            // As if it came just after the thread's status was looked at.
            Thread.currentThread().interrupt();
            while (!receiver.isLost() && added.imageCount() == 0) {
                receiver.work(0);
            }
            assertTrue(Thread.interrupted());
            assertTrue(receiver.isLost());
            assertFalse(sender.isLost());
        }
    }

    /** Aeron goes on no more after that, and reports no error. */
    @Test
    void shouldBeLostWhenAnInterruptCameWhileTheDriverHadNothingToSay() {
        try (DriverConnection connection = open()) {
            assertFalse(connection.isLost());
            Thread.currentThread().interrupt();
            while (!connection.isLost()) {
                connection.work(0);
            }
            assertTrue(Thread.interrupted());
        }
    }
}
