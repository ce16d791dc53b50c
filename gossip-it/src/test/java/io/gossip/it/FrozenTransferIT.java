package io.gossip.it;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipEvent;
import io.gossip.it.node.NodeProcess;
import io.gossip.it.node.RemoteCluster;
import io.gossip.it.node.RemoteNode;
import io.gossip.jqwik.DriverFolder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The owner of a record of 30 MB is frozen while another process is loading it. */
@Tag("long")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FrozenTransferIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String RECEIVED = "transport message bytes received";

    @DriverFolder
    private Path folder;

    @ParameterizedTest
    @EnumSource
    void shouldConvergeWhenTheOwnerResumes(final TransportUnderTest transport) {
        // On a busy machine, the transfer can end before the signal arrives.
        assertTrue(IntStream.range(0, 5).anyMatch(attempt -> tryInterruptAndConverge(transport)));
    }

    private boolean tryInterruptAndConverge(final TransportUnderTest transport) {
        try (RemoteCluster cluster = new RemoteCluster(transport)) {
            final List<String> flags = transport == TransportUnderTest.AERON
                    ? List.of("-Xmx512m", NodeProcess.optionFlag("embeddedDirectory", folder.toString()))
                    : List.of("-Xmx512m");
            final RemoteNode owner = cluster.launch(cluster.settings("owner"), List.of(), flags);
            final RemoteNode reader = cluster.launch(cluster.settings("reader"), List.of(), flags);
            owner.fill(500, 60_000);
            final long checksum = owner.checksumOf(owner);
            reader.start();
            owner.start(reader.address());
            await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(1)).until(() -> reader.counter(RECEIVED) > 300_000);

            final AtomicBoolean wasInterrupted = new AtomicBoolean();
            owner.freeze(Duration.ofSeconds(8), () -> {
                RemoteCluster.awaitEvent(GossipEvent.MemberFailed.class, reader);
                wasInterrupted.set(reader.checksumOf(owner) != checksum);
            });

            await().atMost(TIMEOUT).until(() -> reader.checksumOf(owner) == checksum);
            return wasInterrupted.get();
        }
    }
}
