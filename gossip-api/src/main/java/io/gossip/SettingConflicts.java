package io.gossip;

import io.gossip.spi.NodeOperations;
import io.gossip.spi.TransportProvider;
import java.util.Optional;
import java.util.Set;

/** Rejects settings that are valid individually but conflict with each other. */
final class SettingConflicts {
    private SettingConflicts() {}

    /** @throws InvalidValueException if settings conflict; the message names them and the remedy */
    @SuppressWarnings("ReferenceEquality") // the built-in providers are singletons
    static void refuse(final NodeConfig config, final NodeOperations operations, final boolean hasCommaInMembers) {
        if (operations.maxByteBudget().orElse(Long.MAX_VALUE) < config.byteBudget()) {
            throw new InvalidValueException("must be at least byteBudget, maxByteBudget="
                    + operations.maxByteBudget().getAsLong() + " byteBudget=" + config.byteBudget()
                    + ": raise it, or lower byteBudget, too");
        }
        if (operations.isOnlooker()) {
            refuseOnlooker(config, operations);
        }
        if (config.clusterId().equals(operations.formerClusterId().orElse(null))) {
            throw new InvalidValueException("the former cluster id equals the current one: set clusterId to the new"
                    + " name, or remove the setting, formerClusterId=" + config.clusterId());
        }
        final boolean isCounted = config.quorumProvider() == QuorumProvider.majority()
                || config.quorumProvider() == QuorumProvider.failureDomains();
        final Set<NodeId> members = operations.members();
        if (isCounted && !operations.seedSources().isEmpty() && members.isEmpty() && config.expectedMembers() == 0) {
            throw new InvalidValueException(
                    "a node that starts alone would be a majority by itself: with seeds, also set"
                            + " members(…) or expectedMembers(…) (environment: GOSSIP_MEMBERS,"
                            + " GOSSIP_EXPECTED_MEMBERS), members=[] expectedMembers=0");
        }
        if (!members.isEmpty() && config.membershipMode() == MembershipMode.OPEN) {
            throw new InvalidValueException(
                    "members are declared although the membership is open to all: remove one of the"
                            + " settings, members=" + members + " membershipMode=" + config.membershipMode());
        }
        if (!members.isEmpty() && !members.contains(config.nodeId()) && !operations.isOnlooker()) {
            throw new InvalidValueException(
                    "this node is not among the members: add it, give it one of their ids, or make it an"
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
                            + "': remove one of them (environment: GOSSIP_TRANSPORT)");
        }
        if (mode == AgentMode.INVOKER && operations.idleStrategy().isPresent()) {
            throw new InvalidValueException(
                    "an idle strategy needs the node's own thread, agentMode=INVOKER idleStrategy="
                            + operations.idleStrategy().get().getClass().getSimpleName()
                            + ": remove it (environment: GOSSIP_IDLE_STRATEGY), and idle in the loop that calls"
                            + " doWork()");
        }
    }

    private static void refuseOnlooker(final NodeConfig config, final NodeOperations operations) {
        if (config.membershipMode() == MembershipMode.OPEN) {
            throw new InvalidValueException(
                    "an onlooker needs declared members: in open membership, older nodes would count it,"
                            + " and both sides of a partition could have a quorum. Declare them with members(…)"
                            + " (environment: GOSSIP_MEMBERS) on every node, onlooker=true membershipMode=OPEN");
        }
        if (operations.members().contains(config.nodeId())) {
            throw new InvalidValueException(
                    "an onlooker cannot be a member: remove it from the members, or omit onlooker()"
                            + " (environment: GOSSIP_ONLOOKER), nodeId=" + config.nodeId() + " members="
                            + operations.members());
        }
        if (operations.voters().contains(config.nodeId())) {
            throw new InvalidValueException(
                    "an onlooker cannot be a voter: choose the voters among the members, nodeId=" + config.nodeId()
                            + " voters=" + operations.voters());
        }
    }
}
