package io.gossip.released;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gossip.Gossiper;
import io.gossip.MembershipMode;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.cli.agent.AgentSettings;
import io.gossip.cli.agent.DutySettings;
import io.gossip.cli.agent.HookSettings;
import io.gossip.cli.agent.NoticePrinter;
import io.gossip.cli.agent.Preset;
import io.gossip.cli.agent.RunningAgent;
import io.gossip.cli.agent.TransportSettings;
import io.gossip.cli.control.RunDirectory;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An agent of this build, as {@code gossip agent --json} runs it, but in this JVM. It answers questions on {@link #TOPIC}. */
final class PresentAgent implements AutoCloseable {
    static final String ID = "present";
    static final String TOPIC = "echo";
    static final TransportSettings UDP = new TransportSettings("udp", Map.of());

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final NoticePrinter printer =
            new NoticePrinter(new PrintStream(printed, true, StandardCharsets.UTF_8), true, Clock.systemUTC());
    private final RunningAgent agent;

    /**
     * Starts it.
     *
     * @param folder for its control socket, as {@code XDG_RUNTIME_DIR} says it
     * @param keyFile by which its packets are sealed
     * @param expectedMembers least number of members for its quorum
     * @param onEvent run for each event that is published
     */
    PresentAgent(final Path folder, final Path keyFile, final int expectedMembers, final String onEvent) {
        final AgentSettings settings = new AgentSettings(
                NodeId.of(ID),
                Gossiper.builder()
                        .clusterId(StoredData.CLUSTER)
                        .membershipMode(MembershipMode.OPEN)
                        .expectedMembers(expectedMembers)
                        .intervals(Preset.LOCAL.intervals())
                        .transport(UDP.name())
                        .keyFile(keyFile)
                        .http("0"),
                List.of(),
                AgentSettings.DEFAULT_LEAVE_TIMEOUT,
                Map.of("role", ID),
                new HookSettings(Optional.of(onEvent), Map.of(TOPIC, "cat")),
                DutySettings.NONE);
        agent = RunningAgent.open(settings, RunDirectory.open(folder.resolve("gossip")), printer);
        agent.start();
    }

    NoticePrinter printer() {
        return printer;
    }

    String printed() {
        return printed.toString(StandardCharsets.UTF_8);
    }

    /** {@return where others join through it} */
    NodeAddress address() throws JsonProcessingException {
        final String started = printed().lines().findFirst().orElseThrow();
        return NodeAddress.parse(
                new ObjectMapper().readTree(started).get("address").textValue());
    }

    /** Ends it as its process would. @return all that it has printed */
    String end() {
        agent.close();
        agent.printFarewell();
        return printed();
    }

    @Override
    public void close() {
        agent.close();
    }
}
