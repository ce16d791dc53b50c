package io.gossip.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import io.gossip.it.process.UserClassPath;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the first example of docs/services.md as a program. */
@Tag("long")
class DiscoveryIT {
    @Test
    void shouldFindAndCallTheServiceAndThenExit() {
        final List<String> command = new ArrayList<>(JavaInstallation.SHORT_LIVED);
        command.add(0, JavaInstallation.current().launcher());
        command.addAll(List.of("-cp", UserClassPath.grpc(), Discovery.class.getName()));
        final FinishedProcess finished = FinishedProcess.run(new ProcessBuilder(command), Duration.ofMinutes(2));
        assertEquals(0, finished.exitCode(), finished::errors);
        assertEquals("billing-1 answered 204", finished.output().strip());
    }
}
