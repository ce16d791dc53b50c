package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipEvent;
import io.gossip.Gossiper;
import io.gossip.NodeStatus;
import io.gossip.duties.Duties;
import io.gossip.it.process.JavaInstallation;
import io.gossip.it.process.UserClassPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A JVM shuts down while a job holds a reserved lock. Its peer sees a leave, whether or not the job finishes. */
@Tag("long")
@Tag("platform")
class UnlockAtShutdownIT {
    @TempDir
    private Path folder;

    @Test
    void shouldFreeTheNameOfAJobThatFinishesAndNotDelayTheExitForOneThatDoesNot() throws Exception {
        try (Gossiper voter = Gossiper.node("v")
                        .transport("udp")
                        .bind("127.0.0.1:0")
                        .toleratedPause(Duration.ofSeconds(30))
                        .build();
                Duties duties = Duties.of(voter, "v")) {
            final BlockingQueue<Class<?>> ends = new LinkedBlockingQueue<>();
            voter.subscribe(event -> {
                if (event instanceof GossipEvent.MemberLeft || event instanceof GossipEvent.MemberFailed) {
                    ends.add(event.getClass());
                }
            });
            voter.start();
            final String finished = run(voter, true);
            assertTrue(duties.reservation("job").isEmpty(), finished);
            assertEquals(GossipEvent.MemberLeft.class, ends.poll(1, TimeUnit.MINUTES), finished);
            final String unfinished = run(voter, false);
            assertTrue(duties.reservation("job").isPresent(), unfinished);
            assertEquals(GossipEvent.MemberLeft.class, ends.poll(1, TimeUnit.MINUTES), unfinished);
            assertTrue(voter.awaitStatus(NodeStatus.UP, Duration.ofMinutes(1)));
            assertTrue(finished.contains("shutdown waits for lock, node=w name='job'"), finished);
        }
    }

    /** Returns the output of the process. */
    private String run(final Gossiper voter, final boolean finishesJob) throws IOException, InterruptedException {
        final List<String> command =
                new ArrayList<>(List.of(JavaInstallation.current().launcher()));
        command.addAll(JavaInstallation.SHORT_LIVED);
        command.addAll(List.of("-cp", UserClassPath.duties(), ShutdownJobProcess.class.getName()));
        command.addAll(List.of(String.valueOf(voter.address().port()), String.valueOf(finishesJob)));
        final Path output = folder.resolve("output");
        final Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertTrue(process.waitFor(2, TimeUnit.MINUTES));
            assertEquals(0, process.exitValue(), Files.readString(output));
            return Files.readString(output);
        } finally {
            process.destroyForcibly();
        }
    }
}
