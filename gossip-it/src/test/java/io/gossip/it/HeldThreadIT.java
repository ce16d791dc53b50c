package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import io.gossip.it.process.PrintingProcess;
import io.gossip.it.process.UserClassPath;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A process ends in the time that its nodes have to leave, whatever code of the application holds their threads. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
@Isolated("limits the time that an exit takes")
class HeldThreadIT {
    /** Not closely: waiting for each such thread once more would take 5 s longer, and that twice. */
    private static final Duration BOUND = HeldThreadProcess.LEAVE.plusSeconds(7);

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldEndInTimeWhenCodeOnProtocolThreadsExitsOrHangs(final boolean exits) throws IOException {
        final List<String> command = new ArrayList<>(JavaInstallation.SHORT_LIVED);
        command.add(0, JavaInstallation.current().launcher());
        command.addAll(List.of("-cp", UserClassPath.udp(), HeldThreadProcess.class.getName(), Boolean.toString(exits)));
        final CompletableFuture<Long> endedNs = new CompletableFuture<>();
        final PrintingProcess process = new PrintingProcess(
                "held",
                FinishedProcess.withoutJvmOptions(new ProcessBuilder(command))
                        .redirectErrorStream(true)
                        .start(),
                line -> {},
                () -> endedNs.complete(System.nanoTime()));
        process.begin();
        try {
            final long heldNs = process.await(HeldThreadProcess.HELD);
            endedNs.completeOnTimeout(Long.MAX_VALUE, 30, TimeUnit.SECONDS);
            assertTrue(endedNs.join() - heldNs < BOUND.toNanos(), process::toString);
        } finally {
            process.kill();
        }
    }
}
