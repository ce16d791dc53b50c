package io.gossip.transport.aeron;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.NodeAddress;
import io.gossip.NodeHealth.Problem;
import io.gossip.jqwik.DriverFolder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The problem {@code slow-exit-detection}. */
class BlockedPortsTest {
    private static final NodeAddress PEER = new NodeAddress("127.0.0.1", 7_946);
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final BlockedPorts ports = new BlockedPorts();

    @DriverFolder
    private Path folder;

    private void failWhileFramesArrive(final int attempts) {
        for (int i = 0; i < attempts; i++) {
            ports.onAttempt(PEER, false);
            ports.onFrame(PEER);
            ports.onFrame(PEER);
        }
    }

    @Test
    void shouldListAPeerFromTheThresholdUntilItAcceptsOrIsNoLongerWatched() {
        failWhileFramesArrive(BlockedPorts.FAILURE_THRESHOLD - 1);
        assertEquals(List.of(), ports.blocked());
        failWhileFramesArrive(1);
        assertEquals(List.of(PEER), ports.blocked());
        ports.onAttempt(PEER, true);
        assertEquals(List.of(), ports.blocked());

        failWhileFramesArrive(10);
        ports.retain(Set.of(PEER));
        assertEquals(List.of(PEER), ports.blocked());
        ports.retain(Set.of());
        assertEquals(List.of(), ports.blocked());
    }

    @Test
    void shouldNotListAPeerThatReturnsFromAPartition() {
        for (int i = 0; i < 100; i++) {
            ports.onAttempt(PEER, false);
        }
        ports.onFrame(PEER);
        failWhileFramesArrive(1);
        assertEquals(List.of(), ports.blocked());
    }

    private GossiperBuilder node(final String id) {
        return Gossiper.node(id)
                .transport("aeron")
                .bind("127.0.0.1:0")
                .transportOption("embeddedDirectory", folder.toString());
    }

    private static List<Problem> problemsOf(final Gossiper node) {
        return node.health().problems().stream()
                .filter(problem -> problem.code().equals("slow-exit-detection"))
                .toList();
    }

    /** The frames of b arrive over IPC, but nothing listens at the address that it advertises. */
    @Test
    @Tag("long")
    void shouldNameTcpPortWhileOnlyTheFramesOfAMemberArrive() {
        try (Gossiper a = node("a").build();
                Gossiper b = node("b").advertise("127.0.0.2:0").build()) {
            a.start();
            b.start(a.address());
            await().atMost(TIMEOUT).until(() -> !problemsOf(a).isEmpty());
            final Problem problem = problemsOf(a).get(0);
            assertTrue(problem.fact().contains(b.address().toString()), problem::fact);
            assertTrue(problem.remedy().contains("tcpPort=bind"), problem::remedy);
            assertTrue(a.health().ready());
            assertEquals(List.of(), problemsOf(b));

            b.stop(Duration.ofSeconds(5));
            await().atMost(TIMEOUT).until(() -> problemsOf(a).isEmpty());
        }
    }

    @Test
    @Tag("long")
    void shouldNameTcpPortInEachRunOfANodeThatDoesNotListenBehindAPortMapping() {
        try (Gossiper node = node("a").advertise("127.0.0.1:1").build()) {
            for (int run = 0; run < 2; run++) {
                node.start();
                await().atMost(TIMEOUT).until(() -> !problemsOf(node).isEmpty());
                assertTrue(problemsOf(node).get(0).remedy().contains("tcpPort=bind"));
                node.stop(Duration.ofSeconds(5));
                assertEquals(List.of(), problemsOf(node));
            }
        }
    }
}
