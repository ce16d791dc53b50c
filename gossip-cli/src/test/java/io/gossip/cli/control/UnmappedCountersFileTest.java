package io.gossip.cli.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.gossip.NodeId;
import io.gossip.core.shell.counters.CountersFile;
import io.gossip.core.shell.counters.CountersReading;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Windows can neither delete nor replace a mapped file. This in-memory Windows file system refuses every mapping. */
class UnmappedCountersFileTest {
    private static final int PID_OFFSET = 24;

    @Test
    void shouldReuseTheFileAfterACloseAndAfterACrash() throws IOException {
        try (FileSystem files = Jimfs.newFileSystem(Configuration.windows())) {
            final Path path = files.getPath("C:\\run\\a.counters");
            writeReadAndClose(path);
            final byte[] crashed = writeReadAndClose(path);
            ByteBuffer.wrap(crashed).order(ByteOrder.nativeOrder()).putLong(PID_OFFSET, Integer.MAX_VALUE);
            Files.write(path, crashed);
            writeReadAndClose(path);
        }
    }

    private static byte[] writeReadAndClose(final Path path) throws IOException {
        final byte[] content;
        try (CountersFile file = CountersFile.create(path, NodeId.of("a"), 0)) {
            assertTrue(file.copy(Map.of("removed", 1L), 1));
            assertTrue(file.copy(Map.of("kept", 7L), 2));
            final CountersReading reading = CountersReading.read(path);
            assertEquals(2, reading.heartbeatMs());
            assertEquals(
                    List.of(new CountersReading.Counter(CountersFile.UNNUMBERED, "kept", false, 7)),
                    reading.counters());
            content = Files.readAllBytes(path);
        }
        assertFalse(Files.exists(path));
        return content;
    }
}
