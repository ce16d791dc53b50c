package io.gossip.store.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.JournalException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The journal keeps the rules of {@link WriteRulesDisk}, whichever call fails. */
final class JournalWriteRulesTest {
    @TempDir
    private Path root;

    @Test
    void shouldNeitherAppendAfterAFailedForceNorOverwriteTheCounterWhenAnyCallFails() {
        final ScriptedDisk healthy = new ScriptedDisk();
        run(root.resolve("healthy"), healthy);

        for (int call = 0; call < healthy.calls().size(); call++) {
            final Path directory = root.resolve("failing" + call);
            run(directory, new ScriptedDisk().failAt(call));
            run(directory, new ScriptedDisk());
        }
    }

    /** A loss of power can keep some renames of a replacement and undo others. The counter file then has a second name. */
    @ParameterizedTest
    @ValueSource(strings = {JournalDescriptor.SPARE_FILE, JournalDescriptor.SPARE_FILE + JournalDescriptor.UNFINISHED})
    void shouldNotOverwriteTheCounterWhenTheSpareIsALinkToIt(final String name) throws IOException {
        run(root, new ScriptedDisk());
        Files.delete(root.resolve(JournalDescriptor.SPARE_FILE));
        Files.createLink(root.resolve(name), root.resolve(JournalDescriptor.COUNTER_FILE));

        run(root, new ScriptedDisk());
    }

    /** Runs one process, which appends, begins a new generation, and repeats each step that fails. */
    private static void run(final Path directory, final ScriptedDisk scripted) {
        final WriteRulesDisk disk = new WriteRulesDisk(scripted);
        try (DurableNode node = start(directory, disk)) {
            for (final String value : List.of("1", "2")) {
                node.put("a", value);
                retry(node, node::confirm);
                retry(node, () -> node.outbid(node.journal().counter() + 1));
                retry(node, node::confirm);
            }
        }
        assertEquals(List.of(), disk.violations(), () -> "calls=" + scripted.calls());
        try (Journal journal = DurableNode.open(directory, new ScriptedDisk())) {
            assertEquals(Map.of("a", "2"), DurableNode.values(journal.recovered()));
        }
    }

    private static DurableNode start(final Path directory, final Disk disk) {
        try {
            return DurableNode.start(directory, disk);
        } catch (final JournalException e) {
            return DurableNode.start(directory, disk);
        }
    }

    private static void retry(final DurableNode node, final Runnable step) {
        try {
            step.run();
        } catch (final JournalException e) {
            // This makes a new spare from whatever the failure has left.
            node.confirm();
            step.run();
        }
    }
}
