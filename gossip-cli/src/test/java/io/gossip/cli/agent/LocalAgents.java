package io.gossip.cli.agent;

import io.gossip.NodeAddress;
import io.gossip.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Settings of agents in the tests' own process. */
public final class LocalAgents {
    private LocalAgents() {}

    /** @return those of an agent at any free port, whose role is its id */
    public static AgentSettings settings(
            final String id, final List<NodeAddress> join, final HookSettings hooks, final DutySettings duties) {
        return new AgentSettings(
                NodeId.of(id),
                "default",
                NodeAddress.parse("127.0.0.1:0"),
                Optional.empty(),
                join,
                List.of(),
                0,
                Preset.LOCAL,
                new TransportSettings("udp", Map.of()),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Map.of("role", id),
                hooks,
                duties);
    }
}
