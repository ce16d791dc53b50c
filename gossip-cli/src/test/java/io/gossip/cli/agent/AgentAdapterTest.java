package io.gossip.cli.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gossip.Gossiper;
import io.gossip.MembershipMode;
import io.gossip.NodeId;
import io.gossip.cli.control.ControlClient;
import io.gossip.cli.control.ControlException;
import io.gossip.cli.control.ControlServer;
import io.gossip.cli.control.FieldWriter;
import io.gossip.cli.control.RunDirectory;
import java.net.ConnectException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clients that listen and stay; the node behind them does not run. */
@Timeout(60)
class AgentAdapterTest {
    private static final Duration TIME = Duration.ofSeconds(20);

    @TempDir
    private Path temporary;

    private static ControlClient listen(final ControlServer server) throws ConnectException {
        final ControlClient client = ControlClient.connect(server.socket(), TIME);
        try {
            client.follow(new FieldWriter().text("LISTEN"), row -> false, TIME);
            return client;
        } catch (final ControlException e) {
            client.close();
            throw e;
        }
    }

    /** Else nobody could ask the agent anything any more. */
    @Test
    void shouldLeaveRoomForCommandsAndTakeOthersWhenSomeAreGone() throws ConnectException {
        final List<ControlClient> clients = new ArrayList<>();
        try (Gossiper node = Gossiper.builder()
                        .nodeId("a")
                        .membershipMode(MembershipMode.OPEN)
                        .expectedMembers(1)
                        .build();
                ControlServer server = ControlServer.open(
                        RunDirectory.open(temporary.resolve("gossip")),
                        NodeId.of("a"),
                        new AgentAdapter(node, () -> true, () -> {}),
                        TIME)) {
            for (int i = 0; i < AgentAdapter.MAX_LASTING; i++) {
                clients.add(listen(server));
            }
            assertEquals(
                    "too many listen, watch and ask commands are running: stop one of them, limit=16",
                    assertThrows(ControlException.class, () -> listen(server)).getMessage());
            clients.remove(0).close();
            while (clients.size() < AgentAdapter.MAX_LASTING) {
                try {
                    clients.add(listen(server));
                } catch (final ControlException e) {
                    // It takes a moment until the agent sees that the other one is gone.
                    assertFalse(Thread.interrupted(), "no place for another one");
                }
            }
        } finally {
            clients.forEach(ControlClient::close);
        }
    }
}
