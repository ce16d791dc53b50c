package io.gossip.cli.agent;

import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.InvalidValueException;
import io.gossip.duties.Duties;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Configures an agent as a voter for leases. An agent never holds a lease itself.
 *
 * @param voters the ids of all voters, including this agent; empty if it does not vote
 * @param dutyTime the lease duration, or empty for the default
 */
public record DutySettings(List<String> voters, Optional<Duration> dutyTime) {
    /** The settings of an agent that does not vote. */
    public static final DutySettings NONE = new DutySettings(List.of(), Optional.empty());

    /**
     * Applies the settings.
     *
     * @throws InvalidValueException if an id is invalid or the duration is out of range
     */
    void applyTo(final GossiperBuilder builder) {
        if (!voters.isEmpty()) {
            builder.voters(voters.toArray(String[]::new));
        }
        dutyTime.ifPresent(builder::dutyTime);
    }

    /**
     * Creates the voter, if the agent is one. It must be closed before the node. External settings name the same voters on all nodes, so
     * they need not include this agent.
     *
     * @param node a node that has not been started
     * @throws InvalidValueException if voters were given here, and the agent is not one of them
     */
    Optional<Duties> open(final Gossiper node) {
        if (!node.moduleSupport().voters().contains(node.nodeId())) {
            if (voters.isEmpty()) {
                return Optional.empty();
            }
            throw new InvalidValueException("an agent can only vote, so its id must be among the voters, nodeId="
                    + node.nodeId() + " voters=" + node.moduleSupport().voters());
        }
        return Optional.of(Duties.of(node));
    }
}
