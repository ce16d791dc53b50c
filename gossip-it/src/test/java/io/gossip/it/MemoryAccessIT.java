package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import io.gossip.it.process.UserClassPath;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes where the JVM denies {@code sun.misc.Unsafe}, as JDKs after 25 will unless told otherwise. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
class MemoryAccessIT {
    @TempDir
    private Path folder;

    private FinishedProcess run(final String classPath, final String... more) {
        final List<String> command = new ArrayList<>(List.of(
                JavaInstallation.current().launcher(),
                "--sun-misc-unsafe-memory-access=deny",
                JavaInstallation.errorsOnly(),
                "-cp",
                classPath,
                DurableProcess.class.getName(),
                folder.toString()));
        command.addAll(List.of(more));
        return FinishedProcess.run(new ProcessBuilder(command));
    }

    /** Chronicle is not even on this class path. */
    @Test
    void shouldRunADurableNodeThroughAllItsLives() {
        final FinishedProcess finished = run(UserClassPath.udp());
        assertEquals(DurableProcess.DONE, finished.output().strip(), finished::toString);
        assertEquals("", finished.errors());
        assertEquals(0, finished.exitCode());
    }

    @Test
    void shouldNameTheFlagThatAMarshallableValueNeeds() {
        final FinishedProcess finished = run(System.getProperty("java.class.path"), "marshallable");
        assertTrue(finished.output().contains("--sun-misc-unsafe-memory-access=allow"), finished::toString);
        assertEquals("", finished.errors());
    }
}
