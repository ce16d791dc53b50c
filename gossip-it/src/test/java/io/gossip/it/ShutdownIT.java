package io.gossip.it;

import static java.time.Duration.ofMinutes;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.GossipEvent;
import io.gossip.Gossiper;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.duties.Duties;
import io.gossip.it.ShutdownCase.Call;
import io.gossip.it.ShutdownCase.Caller;
import io.gossip.it.ShutdownCase.Leave;
import io.gossip.it.ShutdownCase.Load;
import io.gossip.it.process.JavaInstallation;
import io.gossip.it.process.PrintingProcess;
import io.gossip.it.process.UserClassPath;
import io.gossip.services.Services;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A process gets SIGTERM while its application ends its nodes in all ways. Each node has a peer of its own in this JVM. */
@Tag("long")
@Tag("platform")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Isolated("its hundreds of threads would starve the nodes of other tests")
class ShutdownIT {
    private final List<Peer> peers = new ArrayList<>();

    private record Peer(ShutdownCase row, Gossiper node, Optional<Duties> duties, Queue<Class<?>> ends) {}

    @AfterEach
    void closePeers() {
        peers.forEach(peer -> peer.node().close());
    }

    @ParameterizedTest
    @EnumSource
    void shouldLeaveOnceWhateverTheApplicationCalls(final Load load) throws IOException {
        run(load, ShutdownCase.all(load));
    }

    /** With only one node in the process, no other hook keeps the JVM alive. */
    @ParameterizedTest
    @EnumSource(names = {"CLOSE", "STOP"})
    void shouldDelayTheExitWhenTheSignalComesDuringALeave(final Call call) throws IOException {
        run(Load.NOTHING, List.of(new ShutdownCase(call, Caller.BEFORE_SIGNAL, Leave.BOTH)));
    }

    @ParameterizedTest
    @CsvSource({"stop, closed drained=false", "close, closed drained=true"})
    void shouldCloseTheNodeWhenAnEarlierLeaveOutlastsTheHook(final String call, final String outcome)
            throws IOException {
        final PrintingProcess process = launch(ExitDuringLeaveProcess.class, List.of(call));
        try {
            process.await("outcome: ");
            assertEquals(List.of("outcome: " + outcome), process.printed("outcome: "));
        } finally {
            process.kill();
        }
    }

    @ParameterizedTest
    @CsvSource({"stop, DOWN", "busy-pool, drained"})
    void shouldCompleteTheActionAfterADrainWhenTheNodeEnds(final String situation, final String outcome)
            throws IOException {
        final PrintingProcess process = launch(DrainingProcess.class, List.of(situation));
        try {
            process.await("outcome: ");
            assertEquals(List.of("outcome: " + outcome), process.printed("outcome: "));
        } finally {
            process.kill();
        }
    }

    private static PrintingProcess launch(final Class<?> main, final List<String> arguments) throws IOException {
        final List<String> command =
                new ArrayList<>(List.of(JavaInstallation.current().launcher()));
        command.addAll(JavaInstallation.SHORT_LIVED);
        command.addAll(List.of("-cp", UserClassPath.image(), main.getName()));
        command.addAll(arguments);
        final PrintingProcess process = new PrintingProcess(
                "application",
                new ProcessBuilder(command).redirectErrorStream(true).start(),
                line -> {},
                () -> {});
        process.begin();
        return process;
    }

    private void run(final Load load, final List<ShutdownCase> rows) throws IOException {
        final List<String> arguments = new ArrayList<>(List.of(load.name()));
        rows.forEach(row -> arguments.add(row.id() + "@" + startPeer(row, load)));
        final PrintingProcess process = launch(ShutdownProcess.class, arguments);
        try {
            process.await(ShutdownProcess.READY);
            process.terminate();
        } finally {
            process.kill();
            System.out.println(process);
        }
        assertAll(peers.stream().map(peer -> () -> check(peer, process)));
    }

    private NodeAddress startPeer(final ShutdownCase row, final Load load) {
        final Queue<Class<?>> ends = new ConcurrentLinkedQueue<>();
        final Gossiper node = ShutdownProcess.builder(ShutdownProcess.PEER, row)
                .leaveAtClose(Duration.ZERO)
                .listener(event -> {
                    if (event instanceof GossipEvent.MemberLeft || event instanceof GossipEvent.MemberFailed) {
                        ends.add(event.getClass());
                    }
                })
                .build();
        peers.add(new Peer(
                row,
                node,
                load == Load.LOCK ? Optional.of(Duties.of(node, ShutdownProcess.PEER)) : Optional.empty(),
                ends));
        node.start();
        return node.address();
    }

    private static void check(final Peer peer, final PrintingProcess process) throws InterruptedException {
        final ShutdownCase row = peer.row();
        await(row.id())
                .pollDelay(Duration.ZERO)
                .atMost(ofMinutes(4))
                .until(() -> !peer.ends().isEmpty());
        assertEquals(
                List.of(row.isGraceful() ? GossipEvent.MemberLeft.class : GossipEvent.MemberFailed.class),
                List.copyOf(peer.ends()),
                row::id);
        if (row.caller() != Caller.BEFORE_SIGNAL) {
            final String prefix = "[" + row.id() + "] ";
            assertEquals(List.of(prefix + expectedOutcome(row)), process.printed(prefix));
        }
        if (row.isGraceful()) {
            assertEquals(Optional.of(1L), peer.node().value(NodeId.of(row.id()), ShutdownProcess.LEAVES), row::id);
            assertEquals(NodeStatus.UP, peer.node().selfStatus(), row::id);
            assertEquals(List.of(), Services.of(peer.node()).instances(ShutdownProcess.JOB), row::id);
            if (peer.duties().isPresent()) {
                assertEquals(Optional.empty(), peer.duties().get().reservation(ShutdownProcess.JOB), row::id);
            }
        }
    }

    private static String expectedOutcome(final ShutdownCase row) {
        if (row.caller().isCallback()) {
            return row.call() == Call.CLOSE ? "closed UP" : "refused";
        }
        final boolean isConfirmed = row.isGraceful() && row.caller() != Caller.HOOK_THAT_WRITES_TOO_LATE;
        return row.call() == Call.CLOSE ? "closed DOWN" : isConfirmed + " DOWN";
    }
}
