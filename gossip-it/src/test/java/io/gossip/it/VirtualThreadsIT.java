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
 * Who waits for a node in a virtual thread leaves the thread below to others. There is only one here, so a single wait that keeps it is found,
 * such as one in native code.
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
