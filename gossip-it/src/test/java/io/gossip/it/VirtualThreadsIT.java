package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import io.gossip.it.process.UserClassPath;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Who waits for a node in a virtual thread leaves the thread below to others. There is only one here, so a single wait that keeps it is found: one
 * for a monitor on JDK 21 to 23, and one in native code on all.
 */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
class VirtualThreadsIT {
    private static final int FIRST = 21;

    @Test
    void shouldLetOthersRunWhileManyWaitOnEachJdkThatIsInstalled() {
        final List<JavaInstallation> able = JavaInstallation.installed(List.of(21, 22, 23, 24, 25)).stream()
                .filter(java -> java.feature() >= FIRST)
                .toList();
        if (able.isEmpty()) {
            System.out.println("SKIPPED, no JDK 21 or later is installed here: earlier ones have no virtual threads");
        }
        assumeFalse(able.isEmpty(), "no JDK with virtual threads is installed");
        for (final JavaInstallation java : able) {
            final List<String> command = new ArrayList<>(JavaInstallation.SHORT_LIVED);
            command.add(0, java.launcher());
            command.addAll(List.of(
                    "-Djdk.virtualThreadScheduler.parallelism=1",
                    "-Djdk.virtualThreadScheduler.maxPoolSize=1",
                    "-cp",
                    UserClassPath.udp(),
                    VirtualThreadsProcess.class.getName()));
            final FinishedProcess finished = FinishedProcess.run(new ProcessBuilder(command));
            assertEquals(
                    List.of(VirtualThreadsProcess.OTHERS_RAN, VirtualThreadsProcess.ALL_HEARD),
                    finished.output().lines().toList(),
                    finished::toString);
        }
    }
}
