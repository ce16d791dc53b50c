package io.gossip.cli.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeId;
import io.gossip.core.shell.counters.CountersFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CountersFinderTest {
    /** Where the file tells its process, and when that started, by {@code CountersFileDescriptor}. */
    private static final int PROCESS = 24;

    private static final int PROCESS_START = 32;

    @TempDir
    private Path temporary;

    private final List<CountersFile> files = new ArrayList<>();
    private RunDirectory directory;
    private CountersFinder finder;

    @BeforeEach
    void open() {
        directory = RunDirectory.open(temporary.resolve("gossip"));
        finder = new CountersFinder(List.of(directory));
    }

    @AfterEach
    void close() {
        files.forEach(CountersFile::close);
    }

    /** As an agent has just written it, but for one number. */
    private void write(final String node, final int changed) throws IOException {
        final Path path = directory.countersOf(NodeId.of(node));
        final CountersFile file = CountersFile.create(path, NodeId.of(node), 0);
        files.add(file);
        assertTrue(file.copy(Map.of(), System.currentTimeMillis()));
        final ByteBuffer other =
                ByteBuffer.allocate(Long.BYTES).order(ByteOrder.nativeOrder()).putLong(0, Long.MAX_VALUE);
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.WRITE)) {
            channel.write(other, changed);
        }
    }

    /** The system tells every start by the clock as it is now. */
    @Test
    void shouldKnowAgentsToRunAfterTheClockWasSet() throws IOException {
        write("dead", PROCESS);
        write("a", PROCESS_START);
        assertEquals("a", finder.read(Optional.empty()).node().value());

        write("b", PROCESS_START);
        final String message = assertThrows(ControlException.class, () -> finder.read(Optional.empty()))
                .getMessage();
        assertEquals("several agents are running, choose one with --agent, running=[a, b]", message);
    }
}
