package io.gossip.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@link Quote} in a process of its own, because Chronicle starts a thread that never ends. */
@Tag("long")
class QuoteIT {
    @Test
    void shouldReadAValueIntoAReusedObject() {
        final List<String> command = new ArrayList<>(JavaInstallation.SHORT_LIVED);
        command.add(0, JavaInstallation.current().launcher());
        command.addAll(List.of(
                JavaInstallation.errorsOnly(), "-cp", System.getProperty("java.class.path"), Quote.class.getName()));
        final FinishedProcess finished = FinishedProcess.run(new ProcessBuilder(command), Duration.ofMinutes(2));
        assertEquals(0, finished.exitCode(), finished::errors);
        assertEquals("2", finished.output().strip());
    }
}
