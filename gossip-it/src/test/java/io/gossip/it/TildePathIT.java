package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import io.gossip.it.process.UserClassPath;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A path that begins with a tilde is relative to the working directory, so the node runs in a process of its own. */
@Tag("long")
@Tag("platform")
class TildePathIT {
    static final class Node {
        private Node() {}

        public static void main(final String[] arguments) {
            Gossiper.node("a").configured().build().close();
        }
    }

    @Test
    void shouldWarnWithTheAbsolutePath(@TempDir final Path folder) throws IOException {
        final FinishedProcess finished = FinishedProcess.run(new ProcessBuilder(
                        JavaInstallation.current().launcher(),
                        "-Dgossip.durable-directory=~/gossip",
                        "-cp",
                        UserClassPath.udp(),
                        Node.class.getName())
                .directory(folder.toFile()));
        assertEquals(0, finished.exitCode(), finished::toString);
        assertTrue(
                finished.errors()
                        .contains("absolutePath='" + folder.resolve("~/gossip").toRealPath() + "'"),
                finished::toString);
    }
}
