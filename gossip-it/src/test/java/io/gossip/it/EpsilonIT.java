package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import io.gossip.it.process.UserClassPath;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Replication under Epsilon, the collector that never collects, and without the escape analysis of the optimizing compiler. */
@Tag("long")
@Timeout(value = 1_000, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("platform")
class EpsilonIT {
    /** A window has 12 deltas beyond a datagram, so the smallest object for each of them would take this much. */
    private static final int MAX_BYTES_PER_WINDOW = 12 * 16;

    @ParameterizedTest
    @EnumSource(TransportUnderTest.class)
    void shouldReplicateAMillionWritesOfMixedSizesInASmallHeap(final TransportUnderTest transport) {
        final List<String> command = new ArrayList<>(List.of(
                JavaInstallation.current().launcher(),
                "-XX:+UnlockExperimentalVMOptions",
                "-XX:+UseEpsilonGC",
                "-Xmx64m",
                "-Xlog:disable",
                "-XX:TieredStopAtLevel=1",
                JavaInstallation.errorsOnly(),
                "-cp",
                UserClassPath.allTransports()));
        command.addAll(transport.jvmFlags());
        command.addAll(List.of(EpsilonProcess.class.getName(), transport.transportName()));

        final FinishedProcess finished = FinishedProcess.run(new ProcessBuilder(command));

        assertEquals(0, finished.exitCode(), finished::toString);
        assertTrue(Long.parseLong(finished.output().strip()) < MAX_BYTES_PER_WINDOW, finished::toString);
    }
}
