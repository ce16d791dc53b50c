package io.gossip.core.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.fixture.DurableChild;
import io.gossip.core.fixture.MarshallableChild;
import io.gossip.core.monitoring.export.PeerViewReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A durable node says nothing on the console, on the class path or the module path, without any flag of the JVM. */
@Tag("long")
@Tag("platform")
final class ConsoleTest {
    @TempDir
    private Path root;

    private ChildProcess.Said run(final List<String> options, final String... arguments)
            throws IOException, InterruptedException {
        return run(options, DurableChild.class, arguments);
    }

    private ChildProcess.Said run(final List<String> options, final Class<?> main, final String... arguments)
            throws IOException, InterruptedException {
        return ChildProcess.run(root, ChildProcess.command(options, main, arguments));
    }

    private void assertQuiet(final ChildProcess.Said said) {
        assertEquals("", said.err());
        assertTrue(said.out().matches("built in ms \\d+\\R"), said.out());
        assertEquals(0, said.exit());
    }

    @Test
    void shouldSayNothingOnTheClassPath() throws Exception {
        assertQuiet(run(ChildProcess.onClassPath(), root.resolve("journal").toString()));
    }

    @Test
    void shouldSayNothingOnTheModulePath() throws Exception {
        assertQuiet(run(ChildProcess.onModulePath(), root.resolve("journal").toString()));
        assertTrue(Files.exists(root.resolve("journal/gossip.journal")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNotEvenLoadWhatNobodyAskedFor(final boolean isDurable) throws Exception {
        final Path loaded = root.resolve("loaded.txt");
        final List<String> options = new ArrayList<>(ChildProcess.onClassPath());
        options.add("-Xlog:class+load:file=" + loaded);
        final ChildProcess.Said said =
                isDurable ? run(options, root.resolve("journal").toString()) : run(options);
        System.out.print("cold start of a node that keeps " + (isDurable ? "its state, " : "nothing, ") + said.out());
        assertQuiet(said);
        final String classes = Files.readString(loaded);
        assertTrue(classes.contains("io.gossip.core.shell.NodeGossiper"), "log of loaded classes is empty");
        assertEquals(isDurable, classes.contains("io.gossip.store.journal"));
        assertFalse(classes.contains("net.openhft"), "Chronicle was loaded");
        assertFalse(classes.contains("org.slf4j"), "SLF4J was loaded");
        assertFalse(classes.contains("io.gossip.core.seal"), "what seals packets was loaded, without a key");
        assertFalse(classes.contains("javax.crypto"), "ciphers were loaded, without a key");
        assertFalse(classes.contains("javax.management"), "JMX was loaded");
        assertFalse(
                classes.contains(PeerViewReport.class.getPackageName()), "nobody has asked how this node sees others");
    }

    /** Chronicle prints a notice when it first handles text, and the JVM warns about its use of Unsafe. */
    @Test
    void shouldNotHideWhatChronicleAndTheJvmPrint() throws Exception {
        for (final List<String> path : List.of(ChildProcess.onClassPath(), ChildProcess.onModulePath())) {
            final ChildProcess.Said said = run(path, MarshallableChild.class);
            assertTrue(said.out().matches("built in ms \\d+\\R"), said.out());
            assertEquals(0, said.exit());
            assertTrue(said.err().contains("Unable to determine max direct memory"), said.err());
            assertTrue(said.err().contains("sun.misc.Unsafe::"), said.err());
            assertTrue(
                    said.err()
                            .lines()
                            .allMatch(line -> line.matches(".*(net.openhft|sun.misc.Unsafe|CleanerService).*")),
                    said.err());
        }
    }
}
