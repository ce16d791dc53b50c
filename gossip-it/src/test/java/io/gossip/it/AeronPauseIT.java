package io.gossip.it;

import static io.gossip.it.PausedReceiverProcess.NOTE;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import io.gossip.it.process.PrintingProcess;
import io.gossip.it.process.UserClassPath;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A process pauses together with its embedded driver, for less than the timeout of its images. */
@Tag("long")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX signals")
class AeronPauseIT extends AeronScenario {
    private static final NodeId RECEIVER = NodeId.of("receiver");

    /** Makes a message take the reliable lane. */
    private static final String PADDING = " ".repeat(2_000);

    @Test
    void shouldLoseNoLongMessageWhenTheImageTimeoutCoversThePause() throws IOException {
        try (Gossiper sender = PausedReceiverProcess.node("sender", folder.toString())) {
            sender.start();
            final PrintingProcess receiver = launch(sender.address());
            try {
                receiver.await("joined");
                assertTrue(sender.await(store -> store.view().quorum().up() == 2, ofMinutes(1)));
                sender.messenger().tell(RECEIVER, NOTE, "first" + PADDING);
                receiver.await("received first.");

                signal(receiver, "STOP");
                for (int i = 0; i < 20; i++) {
                    sender.messenger().tell(RECEIVER, NOTE, i + PADDING);
                    assertFalse(sender.await(store -> store.view().quorum().up() < 2, ofMillis(i < 10 ? 50 : 450)));
                }
                signal(receiver, "CONT");

                IntStream.range(0, 20).forEach(i -> receiver.await("received " + i + "."));
            } finally {
                receiver.kill();
            }
        }
    }

    private PrintingProcess launch(final NodeAddress seed) throws IOException {
        final List<String> command =
                new ArrayList<>(List.of(JavaInstallation.current().launcher()));
        command.addAll(JavaInstallation.SHORT_LIVED);
        command.addAll(TransportUnderTest.AERON.jvmFlags());
        command.addAll(List.of("-Daeron.image.liveness.timeout=30s", "-cp", UserClassPath.allTransports()));
        command.addAll(List.of(PausedReceiverProcess.class.getName(), folder.toString(), seed.toString()));
        final PrintingProcess process = new PrintingProcess(
                "receiver",
                new ProcessBuilder(command).redirectErrorStream(true).start(),
                line -> {},
                () -> {});
        process.begin();
        return process;
    }

    private static void signal(final PrintingProcess process, final String name) {
        assertEquals(
                0,
                FinishedProcess.run(new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid()))
                        .exitCode());
    }
}
