package io.gossip.cli.agent;

import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The settings of one agent.
 *
 * @param node its id, which also names its control socket and its counters file
 * @param builder holds the other settings of its node, and is used once
 * @param join the addresses to contact at the start
 * @param leaveTimeout the timeout of its graceful leave
 * @param values its initial keys and values
 * @param hooks the commands that it runs for events and requests
 * @param duties the voters that were given as options
 */
public record AgentSettings(
        NodeId node,
        GossiperBuilder builder,
        List<NodeAddress> join,
        Duration leaveTimeout,
        Map<String, String> values,
        HookSettings hooks,
        DutySettings duties) {
    /** A leave normally takes a few milliseconds. */
    public static final Duration DEFAULT_LEAVE_TIMEOUT = Duration.ofSeconds(2);

    /**
     * Creates the node with its initial values, without starting it.
     *
     * @throws io.gossip.InvalidValueException if a setting is invalid
     * @throws io.gossip.LimitExceededException if a value is too long
     */
    Gossiper build(final Path countersFile) {
        duties.applyTo(builder);
        // Departure leaves the cluster at a signal, so the node needs no shutdown hook of its own.
        final Gossiper gossiper = builder.nodeId(node)
                .countersFile(countersFile)
                .leaveAtShutdown(Duration.ZERO)
                .build();
        try {
            // An onlooker refuses even an empty batch.
            if (!values.isEmpty()) {
                gossiper.updateSelf(batch -> values.forEach((key, value) -> batch.put(StoreKey.utf8(key), value)));
            }
            return gossiper;
        } catch (final RuntimeException e) {
            gossiper.close();
            throw e;
        }
    }
}
