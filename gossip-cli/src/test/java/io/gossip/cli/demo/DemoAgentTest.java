package io.gossip.cli.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.NodeId;
import io.gossip.cli.agent.TransportSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DemoAgentTest {
    @Test
    void shouldKeepAeronOutOfSharedMemoryUnlessADirectoryIsGiven(@TempDir final Path folder) {
        final DemoAgent agent = new DemoAgent(NodeId.of("n1"), folder);
        assertEquals(
                Map.of("embeddedDirectory", folder.toString()),
                agent.transportOptions(new TransportSettings("aeron", Map.of())));
        for (final TransportSettings given : List.of(
                new TransportSettings("udp", Map.of()),
                new TransportSettings("aeron", Map.of("embeddedDirectory", "given")),
                new TransportSettings("aeron", Map.of("aeronDirectory", "given")))) {
            assertEquals(given.options(), agent.transportOptions(given));
        }
    }
}
