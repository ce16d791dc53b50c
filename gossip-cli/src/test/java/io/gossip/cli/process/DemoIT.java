package io.gossip.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gossip.jqwik.DriverFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The demonstration: its story, its figures, and that nothing outlives it. */
@Timeout(600)
class DemoIT {
    @DriverFolder
    private Path folder;

    @Test
    @Tag("long")
    @Tag("platform")
    void shouldTellTheWholeStoryWithThreeNodes() throws IOException, InterruptedException {
        assertWholeStory("udp");
    }

    @Tag("long")
    @Test
    void shouldDoSoOverAeron() throws IOException, InterruptedException {
        assertWholeStory("aeron");
    }

    @Tag("long")
    @Test
    void shouldDoSoOverTcp() throws IOException, InterruptedException {
        assertWholeStory("tcp");
    }

    private void assertWholeStory(final String transport) throws IOException, InterruptedException {
        // As on macOS: no XDG_RUNTIME_DIR, and a temporary folder that leaves no room for the name of a socket.
        final Path longFolder = Files.createDirectory(folder.resolve("T".repeat(80)));
        try (Cli cli = new Cli(longFolder, Map.of())) {
            final Cli.Result result = cli.runApart("demo", "--nodes", "3", "--transport", transport, "--json");
            assertEquals(0, result.exitCode(), result::toString);
            assertEquals("", result.err());
            final JsonNode read = new ObjectMapper().readTree(result.out());
            assertTrue(read.get("converged").booleanValue());
            assertEquals(3, read.get("nodes").intValue());
            final List<String> steps = new ArrayList<>();
            for (final JsonNode step : read.get("steps")) {
                steps.add(step.get("step").textValue());
                assertTrue(step.get("reached").booleanValue(), step::toString);
                assertTrue(step.get("elapsedMs").isIntegralNumber(), step::toString);
                assertTrue(step.get("boundMs").isIntegralNumber(), step::toString);
            }
            assertEquals(
                    List.of("first", "membership", "values", "write", "down", "return", "agreement", "leave"), steps);
            assertEquals(transport, read.get("transport").textValue());
            System.out.println("demo with three nodes: " + result.out());
        }
    }

    @Tag("long")
    @Test
    void shouldEndItsAgentsHoweverItEnds() throws IOException, InterruptedException {
        try (Cli cli = new Cli(folder)) {
            for (final boolean isForced : new boolean[] {false, true}) {
                final Cli.Running demo = cli.start("demo", "--nodes", "3");
                Cli.await(() -> demo.process().descendants().count() == 3);
                final List<ProcessHandle> agents = demo.process().descendants().toList();
                if (isForced) {
                    demo.process().destroyForcibly();
                } else {
                    demo.process().destroy();
                }
                demo.process().waitFor();
                Cli.await(() -> agents.stream().noneMatch(ProcessHandle::isAlive));
                assertFalse(demo.printed().contains("Summary"), demo::printed);
            }
        }
    }
}
