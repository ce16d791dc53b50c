package io.gossip.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.gossip.ClusterView;
import io.gossip.GossipEvent;
import io.gossip.GossipIntervals;
import io.gossip.GossipStartConfiguration;
import io.gossip.Gossiper;
import io.gossip.Incarnation;
import io.gossip.MembershipMode;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.NodeInfo;
import io.gossip.NodeStatus;
import io.gossip.cli.agent.Preset;
import io.gossip.cli.demo.DemoResult;
import io.gossip.cli.demo.DemoSettings;
import io.gossip.cli.demo.StepResult;
import java.io.IOException;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What commands print with {@code --json} has all fields that it had in each release. */
@Timeout(600)
@Tag("long")
class ReleasedJsonIT {
    private static final ConditionFactory WAIT = Awaitility.await()
            .pollInSameThread()
            .pollInterval(5, TimeUnit.MILLISECONDS)
            .atMost(10, TimeUnit.MINUTES);

    private static final String LIST = "json-fields.txt";
    private static final NodeId PEER = NodeId.of("peer");
    private static final String TO_AGENT = " --json --agent " + PresentAgent.ID;

    @TempDir
    private Path folder;

    private final JsonFields fields = new JsonFields();

    @Test
    void shouldKeepEveryField() throws IOException, InterruptedException {
        final Path keys = Release.SECOND.copy("keys", folder);
        final Writer heard = new FirstMessage();
        try (PresentAgent agent = new PresentAgent(folder, keys, 9, "exit 3")) {
            final Thread listener = new Thread(() -> command().run("listen" + TO_AGENT, heard));
            listener.start();
            WAIT.until(() -> heard.toString().contains("listening"));
            try (Gossiper peer = Gossiper.builder()
                    .nodeId(PEER)
                    .clusterId(StoredData.CLUSTER)
                    .membershipMode(MembershipMode.OPEN)
                    .intervals(GossipIntervals.local())
                    .transport("udp")
                    .keyFile(keys)
                    .build()) {
                peer.start(GossipStartConfiguration.seeds(agent.address()));
                addCommands();
                addEvents(agent, peer.view());
            }
            listener.join();
            fields.add("listen", heard.toString());
            WAIT.until(() -> command().run("members" + TO_AGENT).out().contains("\"DOWN\""));
            add("forget " + PEER);
            // Of a quorum that is missing from the start on: it is told when it was seen twice, a second apart.
            WAIT.until(() -> agent.printed().contains("\"health\""));
            add("leave");
            fields.add("agent", agent.end());
        }
        addSimulations();
        final Path now = Files.createDirectories(Path.of("target")).resolve(LIST);
        Files.write(now, fields.lines());
        final List<String> faults = new ArrayList<>();
        for (final Release release : Release.values()) {
            if (release != Release.FIRST) {
                faults.addAll(fields.faults(release.lines(LIST)));
            }
        }
        assertEquals(
                0,
                faults.size(),
                () -> "Programs that read what commands print would break:\n\n" + String.join("\n", faults)
                        + "\n\nKeep the old beside the new. All that is printed now: " + now + '\n');
    }

    /** Reads until there is a message, and then no more. */
    private static final class FirstMessage extends Writer {
        private final StringWriter read = new StringWriter();

        @Override
        public void write(final char[] text, final int offset, final int length) {
            read.write(text, offset, length);
        }

        @Override
        public void flush() throws IOException {
            if (toString().contains("\"message\"")) {
                throw new IOException("nobody reads any more");
            }
        }

        @Override
        public void close() {}

        @Override
        public String toString() {
            return read.toString();
        }
    }

    private BuiltCommand command() {
        return BuiltCommand.present(folder);
    }

    private void addCommands() throws JsonProcessingException {
        // What was not heard of yet is null.
        WAIT.until(() -> !command().run("members" + TO_AGENT).out().contains("\"wireVersion\":null"));
        WAIT.until(() -> !command().run("keys" + TO_AGENT).out().contains("null"));
        // This counter exists only once a probe has been answered.
        WAIT.until(() -> command().run("stat" + TO_AGENT).out().contains("round trip to " + PEER));
        for (final String line : List.of(
                "members",
                "keys",
                "set role busy",
                "get role",
                "publish news hello",
                "ask " + PresentAgent.TOPIC + " x --node " + PresentAgent.ID,
                "ping " + PEER,
                "stat")) {
            add(line);
        }
    }

    private void add(final String line) throws JsonProcessingException {
        final BuiltCommand.Result result = command().run(line + TO_AGENT);
        assertEquals(0, result.exitCode(), result::toString);
        fields.add(line.split(" ", 2)[0], result.out());
    }

    /** All that an agent may have to tell of members, of which most seldom happens. */
    private static void addEvents(final PresentAgent agent, final ClusterView view) {
        final NodeAddress address = new NodeAddress("127.0.0.1", 1);
        final Incarnation life = view.members().get(PEER).incarnation();
        for (final GossipEvent event : List.of(
                new GossipEvent.Resync(PEER, view, 1),
                new GossipEvent.MemberUpdated(PEER, life, address),
                new GossipEvent.MemberSuspected(PEER, life, Optional.of(PEER)),
                new GossipEvent.MemberRefuted(PEER, life),
                new GossipEvent.MemberLeft(PEER, life),
                new GossipEvent.MemberFailed(PEER, life),
                new GossipEvent.MemberRemoved(PEER, life.generation()),
                new GossipEvent.SelfStatusChanged(PEER, NodeStatus.UP, NodeStatus.DOWN),
                new GossipEvent.QuorumChanged(PEER, view.quorum()),
                new GossipEvent.KeysChanged(
                        PEER, life.generation(), 1, Map.of("key", NodeInfo.Entry.of(1, new byte[1])), Set.of()),
                new GossipEvent.IdentityConflict(PEER, life.generation(), life.generation()))) {
            agent.printer().onEvent(event);
        }
    }

    /** Whose processes and nodes would take long: the one by its result, the other as small as it gets. */
    private void addSimulations() throws JsonProcessingException {
        final DemoSettings settings = new DemoSettings(3, Preset.LAN, PresentAgent.UDP);
        final StepResult step = new StepResult("first", "the first node listens", Duration.ZERO, Duration.ZERO, true);
        fields.add("demo", new DemoResult(settings, List.of(step)).json().toString());
        final BuiltCommand.Result result = command().run("sim --scenario write,crash --nodes 5 --duration 5s --json");
        assertEquals(0, result.exitCode(), result::toString);
        fields.add("sim", result.out());
    }
}
