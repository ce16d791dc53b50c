package io.gossip.store.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalNumbersTest {
    @Test
    void shouldKeepTheHighestBlockWhileTheGenerationRisesByOne(@TempDir final Path directory) {
        try (DurableNode node = DurableNode.start(directory)) {
            node.journal().reserveNumbers(5_000);
            node.journal().reserveNumbers(4_000);
            assertTrue(node.write());
        }
        for (int generation = 2; generation <= 3; generation++) {
            try (DurableNode node = DurableNode.start(directory)) {
                assertEquals(generation, node.journal().counter());
                assertEquals(5_000, node.journal().numberBlock());
                assertEquals(List.of(), node.warnings());
            }
        }
    }
}
