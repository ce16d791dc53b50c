package io.gossip.it.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.it.namespace.FirewalledNetwork;
import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import io.gossip.it.process.UserClassPath;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** TCP turns a lost segment into a delay of all later probes on its connection, which must not look like a failure. */
@Tag("long")
@Tag("full")
@Isolated
class PacketLossIT {
    private static final Duration LENGTH = Duration.ofMinutes(10);

    /** Drops on input, because a drop on output would report an error to the sender. */
    private static final String LOSS = """
            add table ip loss
            add chain ip loss input { type filter hook input priority 0; }
            add rule ip loss input meta l4proto udp drop
            add rule ip loss input numgen random mod 100 < 5 drop
            """;

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void shouldDeclareNoneOfSixteenMembersDownWhenFivePercentAreLost() {
        final Optional<String> obstacle = FirewalledNetwork.obstacle();
        assumeTrue(obstacle.isEmpty(), obstacle::orElseThrow);
        try (FirewalledNetwork network = new FirewalledNetwork(1)) {
            network.run(0, "nft", LOSS);
            final List<String> command = new ArrayList<>(network.commandPrefix(0));
            command.add(JavaInstallation.current().launcher());
            command.addAll(JavaInstallation.SHORT_LIVED);
            command.addAll(List.of("-cp", UserClassPath.transports("tcp"), LossProcess.class.getName()));
            command.addAll(List.of("tcp", Long.toString(LENGTH.toSeconds())));

            final FinishedProcess run = FinishedProcess.run(new ProcessBuilder(command));

            System.out.println(run.output());
            assertEquals(0, run.exitCode(), run::toString);
            assertTrue(run.output().lines().anyMatch("members failed=0"::equals), run::toString);
        }
    }
}
