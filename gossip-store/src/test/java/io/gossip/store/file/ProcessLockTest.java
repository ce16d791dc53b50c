package io.gossip.store.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.InvalidValueException;
import io.gossip.spi.Arguments;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class ProcessLockTest {
    private static final int TAKEN = 3;

    @TempDir
    private Path folder;

    private Path file() {
        return folder.resolve("lock");
    }

    /** Another process, which takes the file if it can. */
    static final class Other {
        private Other() {}

        public static void main(final String[] arguments) throws IOException {
            System.exit(ProcessLock.tryTake(Path.of(arguments[0])) == null ? TAKEN : 0);
        }
    }

    private boolean isTakenForOthers() throws IOException, InterruptedException {
        final int exit = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Other.class.getName(),
                        file().toString())
                .inheritIO()
                .start()
                .waitFor();
        assertTrue(exit == 0 || exit == TAKEN, "exit=" + exit);
        return exit == TAKEN;
    }

    /** @return what a second copy of the class gets, as in another web application of the same server */
    private Object tryTakeByAnotherClassLoader() throws IOException, ReflectiveOperationException {
        final URL classes =
                ProcessLock.class.getProtectionDomain().getCodeSource().getLocation();
        final URL api = Arguments.class.getProtectionDomain().getCodeSource().getLocation();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {classes, api}, ClassLoader.getPlatformClassLoader())) {
            final Class<?> copy = loader.loadClass(ProcessLock.class.getName());
            assertTrue(copy != ProcessLock.class);
            return copy.getMethod("tryTake", Path.class).invoke(null, file());
        }
    }

    @Test
    void shouldKeepTheFileWhenAnotherClassLoaderWantsIt() throws Exception {
        try (ProcessLock lock = ProcessLock.tryTake(file())) {
            assertNotNull(lock);
            assertNull(tryTakeByAnotherClassLoader());
            assertTrue(isTakenForOthers());
        }
        assertFalse(isTakenForOthers());
    }

    /** A release that knows no names, or system properties that a test has replaced. */
    @Test
    void shouldKeepTheFileOfAHolderThatTookNoName() throws Exception {
        try (FileChannel holder = FileChannel.open(file(), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            assertNotNull(holder.tryLock());
            for (int i = 0; i < 3; i++) {
                assertNull(ProcessLock.tryTake(file()));
                assertTrue(ProcessLock.isTakenHere(file()));
            }
            assertTrue(isTakenForOthers());
        }
        ProcessLock.tryTake(file()).close();
        assertFalse(ProcessLock.isTakenHere(file()));
    }

    @Test
    void shouldLetGoOfTheFileWhenTheSystemPropertiesWereReplacedMeanwhile() throws IOException {
        final Properties before = System.getProperties();
        final ProcessLock lock = ProcessLock.tryTake(file());
        try {
            System.setProperties((Properties) before.clone());
            lock.close();
            ProcessLock.tryTake(file()).close();
        } finally {
            System.setProperties(before);
        }
        ProcessLock.tryTake(file()).close();
    }

    @Test
    void shouldNotLetGoOfTheNextHolderWhenClosedTwice() throws IOException {
        final ProcessLock first = ProcessLock.tryTake(file());
        first.close();
        try (ProcessLock second = ProcessLock.tryTake(file())) {
            assertNotNull(second);
            first.close();
            assertNull(ProcessLock.tryTake(file()));
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
    void shouldKnowTheFileByEachWayToItsFolder() throws IOException {
        final Path folderTwo =
                Files.createSymbolicLink(folder.resolve("link"), Files.createDirectory(folder.resolve("real")));
        try (ProcessLock lock = ProcessLock.tryTake(folderTwo.resolve("lock"))) {
            assertNotNull(lock);
            assertNull(ProcessLock.tryTake(folder.resolve("real/../real/lock")));
        }
    }

    @Test
    void shouldHoldNothingWhenTheFileCannotBeOpened() throws IOException {
        Files.createDirectory(file());
        assertThrows(IOException.class, () -> ProcessLock.tryTake(file()));
        assertFalse(ProcessLock.isTakenHere(file()));
        assertThrows(NoSuchFileException.class, () -> ProcessLock.tryTake(folder.resolve("none/lock")));
    }

    @Test
    void shouldTakeTheFileForAnInterruptedThread() throws IOException {
        Thread.currentThread().interrupt();
        try (ProcessLock lock = ProcessLock.tryTake(file())) {
            assertNotNull(lock);
        } finally {
            assertEquals(true, Thread.interrupted());
        }
    }

    @Test
    void shouldRefuseNull() {
        assertThrows(InvalidValueException.class, () -> ProcessLock.tryTake(null));
        assertThrows(InvalidValueException.class, () -> ProcessLock.isTakenHere(null));
    }
}
