package io.gossip.transport.aeron.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.aeron.CncFileDescriptor;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FilesWatchTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final int ROUNDS = 12;
    private static final int LOOKS = 10_000;

    @TempDir
    private Path folder;

    private FilesWatch watch;

    @BeforeEach
    void beginLongAfterTheDriver() throws IOException {
        Files.createFile(folder.resolve(CncFileDescriptor.CNC_FILE));
        Files.createDirectory(folder.resolve("publications"));
        Files.createDirectory(folder.resolve("images"));
        Files.setLastModifiedTime(folder, FileTime.from(Instant.now().minus(LONG)));
        watch = new FilesWatch(folder, new DriverFiles(folder));
        assertTrue(watch.areIntact());
    }

    @ParameterizedTest
    @ValueSource(strings = {CncFileDescriptor.CNC_FILE, "publications", "images"})
    void shouldNoticeWhatIsGone(final String name) throws IOException {
        Files.delete(folder.resolve(name));
        assertFalse(watch.areIntact());
        assertFalse(watch.areIntact());
    }

    /** The compiler itself may allocate in some rounds, the code would in all. */
    @Test
    void shouldAllocateNothingWhileNothingChanges() {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long allocated = Long.MAX_VALUE;
        for (int round = 0; allocated != 0 && round < ROUNDS; round++) {
            final long before = threads.getCurrentThreadAllocatedBytes();
            for (int i = 0; i < LOOKS; i++) {
                watch.areIntact();
            }
            allocated = threads.getCurrentThreadAllocatedBytes() - before;
        }
        assertEquals(0, allocated);
    }
}
