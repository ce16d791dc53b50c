package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import io.gossip.it.process.UserClassPath;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Aeron in the 64 MiB of shared memory that a container has by default. */
@Tag("long")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs a mount namespace")
class SharedMemoryIT {
    @TempDir
    private Path folder;

    private FinishedProcess runOnSmallFileSystem(final List<String> command) {
        final List<String> words = new ArrayList<>(List.of(
                "env",
                "unshare",
                "-m",
                "sh",
                "-c",
                "mount -t tmpfs -o size=64m none \"$0\" && exec \"$@\"",
                folder.toString()));
        words.addAll(command);
        return FinishedProcess.run(new ProcessBuilder(words));
    }

    @Test
    void shouldRefuseAStartAndSurviveWhileRunningWhenTheFileSystemIsFull() {
        assumeTrue(runOnSmallFileSystem(List.of("true")).exitCode() == 0, "cannot mount a file system here");
        final List<String> java =
                new ArrayList<>(List.of(JavaInstallation.current().launcher(), "-XX:+ErrorFileToStdout"));
        java.addAll(JavaInstallation.SHORT_LIVED);
        java.addAll(TransportUnderTest.AERON.jvmFlags());
        java.addAll(
                List.of("-cp", UserClassPath.allTransports(), SharedMemoryProcess.class.getName(), folder.toString()));
        final FinishedProcess finished = runOnSmallFileSystem(java);
        assertEquals(0, finished.exitCode(), finished::toString);
        final List<String> lines = finished.output().lines().toList();
        assertTrue(
                lines.get(0).contains("embeddedDirectory=" + folder)
                        && lines.get(0).contains("--shm-size"),
                finished::toString);
        assertEquals(List.of("errors=0", "recovered"), lines.subList(1, lines.size()), finished::toString);
    }
}
