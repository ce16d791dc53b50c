package io.gossip.it.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipEvent;
import io.gossip.Gossiper;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.it.process.PrintingProcess;
import io.gossip.it.process.UserClassPath;
import io.gossip.spi.PacketHandler;
import io.gossip.spi.Transport;
import io.gossip.spi.TransportConfiguration;
import io.gossip.spi.TransportLayer;
import io.gossip.spi.TransportProvider;
import io.gossip.transport.udp.UdpTransportProvider;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The documented ways to end a node, each in a real process with a peer in this JVM. {@code ShutdownIT} covers the races between several of
 * them, and {@code LocalProxyIT} a network that ends with a sidecar.
 */
@Tag("long")
@Timeout(value = 1_200, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGTERM")
class WaysToEndIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final NodeId NODE = NodeId.of(EndingProcess.ID);

    /** The agent runs no work of an application. It prints the result of its leave, and logs only errors. */
    private static final String TABLE = """
            STOP          | PROMPT     | MemberLeft   | true  | LEFT
            STOP          | SLOW_WORK  | MemberLeft   | true  | LEFT
            STOP          | NO_NETWORK | MemberFailed | false | UNCONFIRMED
            CLOSE         | PROMPT     | MemberLeft   |       | LEFT
            CLOSE         | SLOW_WORK  | MemberLeft   |       | LEFT
            CLOSE         | NO_NETWORK | MemberFailed |       | UNCONFIRMED
            LIBRARY_HOOK  | PROMPT     | MemberLeft   |       | LEFT
            LIBRARY_HOOK  | SLOW_WORK  | MemberLeft   |       | LEFT
            LIBRARY_HOOK  | NO_NETWORK | MemberFailed |       | UNCONFIRMED
            OWN_HOOK      | PROMPT     | MemberLeft   | true  | LEFT
            OWN_HOOK      | SLOW_WORK  | MemberFailed |       | NOTHING
            OWN_HOOK      | NO_NETWORK | MemberFailed | false | UNCONFIRMED
            AGENT         | PROMPT     | MemberLeft   |       | LEFT
            AGENT         | NO_NETWORK | MemberFailed |       | UNCONFIRMED
            SPRING_WEB    | PROMPT     | MemberLeft   |       | LEFT
            SPRING_WEB    | SLOW_WORK  | MemberLeft   |       | NOTHING
            SPRING_WEB    | NO_NETWORK | MemberFailed |       | UNCONFIRMED
            SPRING_NO_WEB | PROMPT     | MemberLeft   |       | LEFT
            SPRING_NO_WEB | SLOW_WORK  | MemberLeft   |       | NOTHING
            SPRING_NO_WEB | NO_NETWORK | MemberFailed |       | UNCONFIRMED
            """;

    private final BlockingQueue<String> reports = new LinkedBlockingQueue<>();
    private final List<Socket> streams = new ArrayList<>();
    private volatile boolean isNetworkGone;

    @TempDir
    private Path folder;

    private enum Way {
        STOP,
        CLOSE,
        LIBRARY_HOOK,
        OWN_HOOK,
        AGENT,
        SPRING_WEB,
        SPRING_NO_WEB;

        boolean isSpring() {
            return this == SPRING_WEB || this == SPRING_NO_WEB;
        }
    }

    private enum Situation {
        PROMPT(60),
        /** Some work never finishes: a task before the leave, a shutdown hook, an open stream or a consumer. The process is killed. */
        SLOW_WORK(8),
        /** No packet of the process reaches the peer. */
        NO_NETWORK(1);

        /** Long where a busy machine must not make the leave fail, and short where the row waits for it. */
        private final int leaveTimeoutS;

        Situation(final int leaveTimeoutS) {
            this.leaveTimeoutS = leaveTimeoutS;
        }
    }

    /** The log's report of the leave. The warning comes in addition to {@code left}. */
    private enum Log {
        NOTHING,
        LEFT,
        UNCONFIRMED
    }

    /** The result is that of {@code stop}, and empty if the application does not get one. */
    record Row(Way way, Situation situation, String report, String result, Log log) {
        /** The other rows are slow, or have close relatives in the other tests of shutdowns. */
        boolean isUsual() {
            return way == Way.OWN_HOOK || (way == Way.LIBRARY_HOOK && situation != Situation.PROMPT);
        }

        static Row parse(final String line) {
            final String[] cells = line.split(" *\\| *", -1);
            return new Row(
                    Way.valueOf(cells[0]), Situation.valueOf(cells[1]), cells[2], cells[3], Log.valueOf(cells[4]));
        }
    }

    static Stream<Row> usualRows() {
        return TABLE.lines().map(Row::parse).filter(Row::isUsual);
    }

    static Stream<Row> furtherRows() {
        return TABLE.lines().map(Row::parse).filter(row -> !row.isUsual());
    }

    @AfterEach
    void closeStreams() throws IOException {
        for (final Socket stream : streams) {
            stream.close();
        }
    }

    @ParameterizedTest
    @MethodSource("usualRows")
    void shouldEndAsTheTableStates(final Row row) throws Exception {
        check(row);
    }

    @ParameterizedTest
    @MethodSource("furtherRows")
    @Tag("full")
    void shouldEndAsTheTableStatesInTheFurtherRows(final Row row) throws Exception {
        check(row);
    }

    private void check(final Row row) throws Exception {
        try (Gossiper peer = startPeer()) {
            final PrintingProcess process = launch(row, peer.address());
            try {
                awaitStart(row, process, peer);
                end(row, process, peer);
            } finally {
                process.kill();
            }
            assertEquals(row.report(), reports.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS), process::toString);
            assertEquals(
                    row.result().isEmpty() ? List.of() : List.of(EndingProcess.RESULT + row.result()),
                    process.printed(EndingProcess.RESULT),
                    process::toString);
            assertEquals(
                    row.log() == Log.NOTHING ? 0 : 1,
                    process.printed(leftLine(row)).size(),
                    process::toString);
            final String warning =
                    row.way() == Way.AGENT ? "not all members could be notified" : "leave not confirmed, node=shop";
            assertEquals(
                    row.log() == Log.UNCONFIRMED ? 1 : 0,
                    process.printed(warning).size(),
                    process::toString);
        }
    }

    private static String leftLine(final Row row) {
        return row.way() == Way.AGENT ? "shop left" : " left, node=shop";
    }

    private Gossiper startPeer() {
        final Gossiper peer = Gossiper.node("peer")
                .transportProvider(new CuttableUdp())
                .toleratedPause(Duration.ofSeconds(30))
                .leaveAtClose(Duration.ZERO)
                .listener(event -> {
                    if (event instanceof GossipEvent.MemberLeft || event instanceof GossipEvent.MemberFailed) {
                        reports.add(event.getClass().getSimpleName());
                    }
                })
                .build();
        peer.start();
        return peer;
    }

    private PrintingProcess launch(final Row row, final NodeAddress seed) throws IOException {
        final boolean isSlow = row.situation() == Situation.SLOW_WORK;
        final String leaveTimeout = row.situation().leaveTimeoutS + "s";
        if (row.way().isSpring()) {
            final List<String> properties = new ArrayList<>(List.of(
                    "--gossip.seeds=" + seed, "--gossip.expected-members=2", "--gossip.leave-timeout=" + leaveTimeout));
            if (row.way() == Way.SPRING_NO_WEB) {
                properties.addAll(List.of("--spring.main.web-application-type=none", "--spring.main.keep-alive=true"));
                properties.addAll(isSlow ? List.of("--shop.slow-consumer=true") : List.of());
            }
            return ShopProcess.launch("spring-boot-4", EndingProcess.ID, properties);
        }
        final ProcessBuilder command = ShopProcess.java(
                row.way() == Way.AGENT
                        ? List.of(
                                "-cp",
                                UserClassPath.command(),
                                "io.gossip.cli.GossipCommand",
                                "agent",
                                "--configured",
                                "--transport",
                                "udp",
                                "--expect",
                                "2",
                                "--id",
                                EndingProcess.ID,
                                "--bind",
                                "127.0.0.1:0",
                                "--join",
                                seed.toString())
                        : List.of(
                                "-cp",
                                UserClassPath.udp(),
                                EndingProcess.class.getName(),
                                row.way().name(),
                                String.valueOf(isSlow),
                                seed.toString(),
                                "PT" + leaveTimeout));
        command.environment().put("GOSSIP_LEAVE_TIMEOUT", leaveTimeout);
        command.environment().put("GOSSIP_TOLERATED_PAUSE", "30s");
        command.environment().put("XDG_RUNTIME_DIR", folder.toString());
        final PrintingProcess process = new PrintingProcess(row.toString(), command.start(), line -> {}, () -> {});
        process.begin();
        return process;
    }

    private void awaitStart(final Row row, final PrintingProcess process, final Gossiper peer) throws IOException {
        // A node that stops within a second of its start does not log that it has left.
        process.await(row.way() == Way.AGENT ? "joined through" : "started, node=shop");
        assertTrue(peer.await(store -> store.view().up().contains(NODE), TIMEOUT), process::toString);
        if (row.way().isSpring()) {
            process.await("webPort=");
        }
        if (row.way() == Way.SPRING_WEB && row.situation() == Situation.SLOW_WORK) {
            streams.add(ShopProcess.openStream(process));
        }
    }

    private void end(final Row row, final PrintingProcess process, final Gossiper peer) {
        isNetworkGone = row.situation() == Situation.NO_NETWORK;
        if (row.way() == Way.STOP || row.way() == Way.CLOSE) {
            peer.updateSelf(EndingProcess.END, "now");
            process.await(EndingProcess.ENDED);
        } else if (row.situation() != Situation.SLOW_WORK) {
            process.terminate();
        } else if (row.log() == Log.LEFT) {
            process.beginTermination();
            process.await(leftLine(row));
            assertTrue(process.isRunning());
        } else {
            process.beginTermination();
            assertStillServes(peer);
        }
    }

    /** The write follows any notice, which the node has sent at the latest in the cycle after it. */
    private static void assertStillServes(final Gossiper peer) {
        assertTrue(peer.await(store -> store.value(NODE, EndingProcess.STATE).isPresent(), TIMEOUT));
        peer.updateSelf(EndingProcess.STATE, "seen");
        assertTrue(peer.messenger().spread(TIMEOUT).reached(1).join());
        assertTrue(peer.view().up().contains(NODE));
        assertFalse(peer.moduleSupport().hasLeft(NODE));
        assertEquals(NodeStatus.UP, peer.selfStatus());
    }

    /** The UDP transport, which discards all that it receives once the network is gone. It still sees the exit of the process. */
    private final class CuttableUdp implements TransportProvider {
        @Override
        public String name() {
            return "cuttable";
        }

        @Override
        public Transport open(final TransportConfiguration configuration) {
            return new TransportLayer(new UdpTransportProvider().open(configuration)) {
                @Override
                public int poll(final PacketHandler handler, final int limit) {
                    return super.poll(
                            (lane, source, buffer, offset, length) -> {
                                if (!isNetworkGone) {
                                    handler.onPacket(lane, source, buffer, offset, length);
                                }
                            },
                            limit);
                }
            };
        }
    }
}
