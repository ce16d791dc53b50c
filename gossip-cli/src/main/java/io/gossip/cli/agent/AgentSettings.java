package io.gossip.cli.agent;

import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.MembershipMode;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What an agent is told at its start.
 *
 * @param node who it is
 * @param clusterId its cluster
 * @param bind where to listen; port 0 for any free one
 * @param advertise what to tell others instead, if anything
 * @param join addresses of nodes to join through
 * @param sources where to look for more of them
 * @param expectedMembers least number of members a quorum is taken of
 * @param preset its rhythm
 * @param transport what carries its packets
 * @param keyFile lists the keys by which its packets are sealed, if they are
 * @param durableDirectory where it keeps its values and peers across restarts, if it does
 * @param http where it answers over HTTP, if it does
 * @param values its first keys and values
 * @param hooks what it runs on what members say
 * @param duties with whom it confirms who has which duty
 */
public record AgentSettings(
        NodeId node,
        String clusterId,
        NodeAddress bind,
        Optional<NodeAddress> advertise,
        List<NodeAddress> join,
        List<String> sources,
        int expectedMembers,
        Preset preset,
        TransportSettings transport,
        Optional<Path> keyFile,
        Optional<Path> durableDirectory,
        Optional<String> http,
        Map<String, String> values,
        HookSettings hooks,
        DutySettings duties) {

    /**
     * @param countersFile where it copies its counters to
     * @return a node that has not been started, with its first values
     * @throws io.gossip.InvalidValueException when a setting is out of range
     * @throws io.gossip.LimitExceededException when a value is too long
     */
    Gossiper build(final Path countersFile) {
        final GossiperBuilder builder = Gossiper.builder()
                .nodeId(node)
                .clusterId(clusterId)
                .bind(bind)
                .membershipMode(MembershipMode.OPEN)
                .expectedMembers(expectedMembers)
                .intervals(preset.intervals())
                .countersFile(countersFile)
                .transport(transport.name());
        transport.options().forEach(builder::transportOption);
        advertise.ifPresent(builder::advertise);
        keyFile.ifPresent(builder::keyFile);
        durableDirectory.ifPresent(builder::durableDirectory);
        http.ifPresent(builder::http);
        duties.applyTo(builder);
        builder.seeds(sources.toArray(String[]::new));
        final Gossiper gossiper = builder.build();
        gossiper.updateSelf(batch -> values.forEach((key, value) -> batch.put(StoreKey.utf8(key), value)));
        return gossiper;
    }
}
