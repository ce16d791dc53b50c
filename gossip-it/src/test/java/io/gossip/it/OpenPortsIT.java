package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import io.gossip.it.process.UserClassPath;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Whoever sees the network can call a node at its own port, and nowhere else. */
@Tag("long")
@Tag("platform")
class OpenPortsIT {

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldOpenNoPortForJmx() {
        final FinishedProcess finished = FinishedProcess.run(new ProcessBuilder(
                JavaInstallation.current().launcher(),
                JavaInstallation.errorsOnly(),
                "-cp",
                UserClassPath.udp(),
                ShownNodeProcess.class.getName()));
        final List<String> lines = finished.output().lines().toList();
        assertEquals(2, lines.size(), finished::toString);
        final String port = lines.get(0).substring("node ".length());
        assertEquals("open [" + port + "]", lines.get(1), finished::toString);
    }
}
