package io.gossip.cli.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gossip.cli.command.RootCommand;
import io.gossip.sim.swarm.Swarm;
import io.gossip.sim.swarm.Workload;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the output and the result of {@code gossip sim --scenario swarm}. */
class SwarmRunnerTest {
    private final StringWriter out = new StringWriter();

    private static Swarm failing() {
        return Swarm.withoutWrites().replayedBy("replay ").with(run -> new Workload() {
            @Override
            public void onStep() {
                run.fail("a check has failed");
            }
        });
    }

    @Test
    @Tag("long")
    void shouldPrintTheTraceOfTheSeedWhenItPasses() {
        final int exitCode = RootCommand.commandLine(Map.of())
                .setOut(new PrintWriter(out))
                .execute("sim", "--scenario", "swarm", "--seed", "22");

        assertEquals(0, exitCode);
        assertEquals(
                List.of(
                        String.format(
                                "1 of 1: seed 22 passed, trace %016x",
                                Swarm.standard().run(22)),
                        "1 of 1 seeds passed."),
                out.toString().lines().toList());
    }

    @Test
    @Tag("long")
    void shouldRunTheGivenSizeWhenNodesIsSet() {
        RootCommand.commandLine(Map.of())
                .setOut(new PrintWriter(out))
                .execute("sim", "--scenario", "swarm", "--nodes", "7", "--seed", "22");

        final long trace = Swarm.standard().withNodes(7).run(22);
        assertTrue(out.toString().contains(String.format("trace %016x", trace)), out::toString);
    }

    @Test
    void shouldRunAllSeedsAndPrintTheirSchedulesWhenTheyFail() throws InterruptedException {
        assertFalse(new SwarmRunner(failing(), 5, 3, 2).run(new PrintWriter(out), false));

        final List<String> lines = out.toString().lines().toList();
        assertTrue(lines.containsAll(List.of("Replay with: replay 5", "Replay with: replay 7")), out::toString);
        assertTrue(out.toString().contains("0 ms: start n0"), out::toString);
        assertEquals("0 of 3 seeds passed. Failed: [5, 6, 7]", lines.get(lines.size() - 1));
    }

    @Test
    void shouldPrintOneObjectWhenJsonIsRequested() throws InterruptedException, IOException {
        assertFalse(new SwarmRunner(failing(), 5, 2, 1).run(new PrintWriter(out), true));

        assertEquals(1, out.toString().lines().count());
        final JsonNode root = new ObjectMapper().readTree(out.toString());
        assertEquals(0, root.get("passed").intValue());
        assertEquals(6, root.get("failures").get(1).get("seed").intValue());
        assertTrue(root.get("failures").get(1).get("message").textValue().contains("a check has failed"));
    }

    @Test
    @Tag("long")
    void shouldAgeTheClusterWhenAgedIsSet() {
        RootCommand.commandLine(Map.of())
                .setOut(new PrintWriter(out))
                .execute("sim", "--scenario", "swarm", "--aged", "--nodes", "2", "--seed", "22");

        final long trace = Swarm.standard().aged().withNodes(2).run(22);
        assertTrue(out.toString().contains(String.format("trace %016x", trace)), out::toString);
    }
}
