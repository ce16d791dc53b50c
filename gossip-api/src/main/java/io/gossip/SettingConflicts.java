package io.gossip;

import io.gossip.spi.NodeOperations;
import io.gossip.spi.TransportProvider;
import java.util.Optional;
import java.util.Set;

/** Rejects settings that are valid individually but conflict with each other. */
final class SettingConflicts {
    private SettingConflicts() {}

    /** @throws InvalidValueException if settings conflict; the message names them and the remedy */
    static void refuse(final NodeConfig config, final NodeOperations operations, final boolean hasCommaInMembers) {
        if (operations.maxByteBudget().orElse(Long.MAX_VALUE) < config.byteBudget()) {
            throw new InvalidValueException("must be at least byteBudget, maxByteBudget="
                    + operations.maxByteBudget().getAsLong() + " byteBudget=" + config.byteBudget()
                    + ": raise it, or lower byteBudget, too");
        }
        if (operations.isOnlooker()) {
            refuseOnlooker(config, operations);
        }
        final boolean isCounted = config.quorumProvider() == QuorumProvider.majority()
                || config.quorumProvider() == QuorumProvider.failureDomains();
        final Set<NodeId> members = operations.members();
        if (isCounted && !operations.seedSources().isEmpty() && members.isEmpty() && config.expectedMembers() == 0) {
            throw new InvalidValueException(
                    "a node that starts alone would be a majority by itself: with seeds, also set members(…) or"
                            + " expectedMembers(…) (from outside: GOSSIP_MEMBERS, GOSSIP_EXPECTED_MEMBERS), members=[]"
                            + " expectedMembers=0");
        }
        if (!members.isEmpty() && config.membershipMode() == MembershipMode.OPEN) {
            throw new InvalidValueException(
                    "members are declared, and the membership is open to all: leave one out, members=" + members
                            + " membershipMode=" + config.membershipMode());
        }
        if (!members.isEmpty() && !members.contains(config.nodeId()) && !operations.isOnlooker()) {
            throw new InvalidValueException(
                    "this node is none of the members: name it among them, give it one of their ids, or make it an"
                            + " onlooker(), nodeId="
                            + config.nodeId() + " members=" + members
                            + (hasCommaInMembers
                                            || MemberNames.hasComma(
                                                    config.nodeId().value())
                                    ? "; " + MemberNames.COMMA_HINT
                                    : ""));
        }
    }

    /** Refuses settings of the transport and of the node's thread that would have no effect. */
    static void refuseTransport(final Optional<String> name, final AgentMode mode, final NodeOperations operations) {
        final Optional<TransportProvider> provider = operations.transportProvider();
        if (name.isPresent()
                && provider.isPresent()
                && !name.get().equals(provider.get().name())) {
            throw new InvalidValueException(
                    "two different transports are chosen, transport='" + Checks.shown(name.get())
                            + "' transportProvider='" + provider.get().name()
                            + "': remove one of them (from outside: GOSSIP_TRANSPORT)");
        }
        if (mode == AgentMode.INVOKER && operations.idleStrategy().isPresent()) {
            throw new InvalidValueException(
                    "an idle strategy needs the node's own thread, agentMode=INVOKER idleStrategy="
                            + operations.idleStrategy().get().getClass().getSimpleName()
                            + ": remove it (from outside: GOSSIP_IDLE_STRATEGY), and idle in the loop that calls doWork()");
        }
    }

    private static void refuseOnlooker(final NodeConfig config, final NodeOperations operations) {
        if (config.membershipMode() == MembershipMode.OPEN) {
            throw new InvalidValueException(
                    "an onlooker needs declared members: where all that join are members, older nodes would count it,"
                            + " and two halves of the cluster could both have a quorum. Name the others by members(…)"
                            + " (from outside: GOSSIP_MEMBERS), here and on themselves, onlooker=true"
                            + " membershipMode=OPEN");
        }
        if (operations.members().contains(config.nodeId())) {
            throw new InvalidValueException(
                    "an onlooker is none of the members: name the others only, or leave onlooker() out (from outside:"
                            + " GOSSIP_ONLOOKER), nodeId=" + config.nodeId() + " members=" + operations.members());
        }
        if (operations.voters().contains(config.nodeId())) {
            throw new InvalidValueException("an onlooker confirms no duties: name members as voters, nodeId="
                    + config.nodeId() + " voters=" + operations.voters());
        }
    }
}
