package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import io.gossip.it.process.UserClassPath;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A virtual thread that waits for a node must release its carrier thread. The test has only one carrier, so it detects any wait that pins it.
 */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
class VirtualThreadsIT {
    @Test
    void shouldLetOthersRunWhileManyWait() {
        final List<String> command = new ArrayList<>(JavaInstallation.SHORT_LIVED);
        command.add(0, JavaInstallation.current().launcher());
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
