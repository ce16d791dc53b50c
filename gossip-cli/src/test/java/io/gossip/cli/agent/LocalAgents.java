package io.gossip.cli.agent;

import io.gossip.Gossiper;
import io.gossip.MembershipMode;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import java.util.List;
import java.util.Map;

/** Settings of agents in the tests' own process. */
public final class LocalAgents {
    private LocalAgents() {}

    /** @return those of an agent at any free port, whose role is its id */
    public static AgentSettings settings(
            final String id, final List<NodeAddress> join, final HookSettings hooks, final DutySettings duties) {
        return new AgentSettings(
                NodeId.of(id),
                Gossiper.builder()
                        .membershipMode(MembershipMode.OPEN)
                        .intervals(Preset.LOCAL.intervals())
                        .transport("udp"),
                join,
                AgentSettings.DEFAULT_LEAVE_TIMEOUT,
                Map.of("role", id),
                hooks,
                duties);
    }
}
