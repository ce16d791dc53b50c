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

/** Runs the first examples of the guides to leader election, locks and sharding as programs. */
@Tag("long")
class LeaseGuidesIT {
    private static List<String> outputOf(final Class<?> program) {
        final List<String> command = new ArrayList<>(JavaInstallation.SHORT_LIVED);
        command.add(0, JavaInstallation.current().launcher());
        command.addAll(List.of("-cp", UserClassPath.duties(), program.getName()));
        final FinishedProcess finished = FinishedProcess.run(new ProcessBuilder(command), Duration.ofMinutes(2));
        assertEquals(0, finished.exitCode(), finished::errors);
        return finished.output().lines().toList();
    }

    @Test
    void shouldElectOneLeaderAfterTheOther() {
        assertEquals(List.of("a leads", "a stops leading", "b leads", "b stops leading"), outputOf(Election.class));
    }

    @Test
    void shouldGrantTheLockOnlyAfterItsRelease() {
        assertEquals(List.of("a: ACQUIRED", "b: HELD_BY_ANOTHER", "b: ACQUIRED"), outputOf(Locking.class));
    }

    @Test
    void shouldDivideTheShardsEvenly() {
        assertEquals(List.of("a has 4 shards, b has 4"), outputOf(Sharding.class));
    }
}
