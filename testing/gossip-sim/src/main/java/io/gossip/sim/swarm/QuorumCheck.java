package io.gossip.sim.swarm;

import io.gossip.MembershipMode;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.sim.VirtualNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * Checks each node's own status against the simulated network, and never against the node's count of its peers.
 *
 * <p>A <em>group</em> is a set of running members that can all send to each other, directly or through other members. A node whose
 * group is no majority must not be UP after the documented time. A node with healthy paths to a majority must be UP. In OPEN membership the size of
 * the cluster is known only within bounds, so the first rule uses the lower bound and the second the upper one.
 */
final class QuorumCheck implements Workload {
    /** The documented time after which a node that is alone in its group is not UP. */
    static final Duration ALONE_TIMEOUT = Duration.ofSeconds(5);
    /** The documented time after which a larger minority is not UP. */
    static final Duration GROUP_TIMEOUT = Duration.ofSeconds(30);
    /** Degraded links deliver a packet up to this much later. */
    private static final Duration MAX_DELAY = Duration.ofSeconds(5);

    private static final Duration INTERVAL = Duration.ofMillis(100);

    /** A group without a majority, which has not gained a member since the given time. */
    private record Minority(Set<VirtualNode> group, Duration since, Duration aloneSince) {}

    private final SwarmRun run;
    private final Map<NodeId, Minority> minorities = new HashMap<>();
    private String inactiveDomain = QuorumSettings.STANDBY;
    private int knownMembers;
    private Duration nextCheck = Duration.ZERO;
    private int seenFaults;

    QuorumCheck(final SwarmRun run) {
        this.run = run;
    }

    @Override
    public void onNodeStarted(final VirtualNode node) {
        minorities.remove(node.id());
    }

    @Override
    public void onStep() {
        if (run.schedule.size() != seenFaults || run.cluster().elapsed().compareTo(nextCheck) >= 0) {
            seenFaults = run.schedule.size();
            nextCheck = run.cluster().elapsed().plus(INTERVAL);
            checkMinorities();
            if (run.phase() == Phase.PROGRESS || run.phase() == Phase.DRAIN) {
                pending().ifPresent(run::fail);
            }
        }
    }

    /** Notes that all repaired members have met, so that each counts them all even in OPEN membership. */
    void onAllMet() {
        knownMembers = run.repaired().size();
    }

    /** Notes the one failure domain that is inactive from now on. */
    void onInactive(final String domain) {
        inactiveDomain = domain;
    }

    /** Describes a repaired member that has paths to a majority of repaired members, but is not UP. */
    @Override
    public Optional<String> pending() {
        for (final VirtualNode node : run.repaired()) {
            if (isActive(node) && node.store().selfStatus() != NodeStatus.UP) {
                final long reached = run.repaired().stream()
                        .filter(peer -> isActive(peer) && (peer.equals(node) || areConnected(node, peer)))
                        .count();
                if (2 * reached > maxSize()) {
                    return Optional.of(node.id() + " is not UP, although it has paths to a majority, " + reached
                            + " of " + maxSize() + "; its quorum is " + explanation(node));
                }
            }
        }
        return Optional.empty();
    }

    private void checkMinorities() {
        final List<VirtualNode> rest = new ArrayList<>();
        for (final VirtualNode node : run.members()) {
            // A second process with a member's id answers for that member on paths of its own.
            if (node.isLive() && !run.hasDuplicate) {
                rest.add(node);
            } else {
                minorities.remove(node.id());
            }
        }
        while (!rest.isEmpty()) {
            final List<VirtualNode> group = takeGroup(rest);
            final boolean mayBeMajority = 2 * countActive(group) > minSize();
            final Set<VirtualNode> members = new HashSet<>(group);
            for (final VirtualNode node : group) {
                if (mayBeMajority && isActive(node)) {
                    minorities.remove(node.id());
                } else {
                    checkNotUp(node, members);
                }
            }
        }
    }

    /** Removes the group of the first node from the list, and returns it. */
    private List<VirtualNode> takeGroup(final List<VirtualNode> rest) {
        final List<VirtualNode> group = reachable(rest, this::canSend);
        group.retainAll(reachable(rest, (from, to) -> canSend(to, from)));
        rest.removeAll(group);
        return group;
    }

    /** Returns the nodes to which a chain of paths leads from the first one. */
    private static List<VirtualNode> reachable(
            final List<VirtualNode> nodes, final BiPredicate<VirtualNode, VirtualNode> hasPath) {
        final List<VirtualNode> rest = new ArrayList<>(nodes);
        final List<VirtualNode> reached = new ArrayList<>(List.of(rest.remove(0)));
        for (int i = 0; i < reached.size() && !rest.isEmpty(); i++) {
            final VirtualNode from = reached.get(i);
            final List<VirtualNode> next =
                    rest.stream().filter(to -> hasPath.test(from, to)).toList();
            reached.addAll(next);
            rest.removeAll(next);
        }
        return reached;
    }

    private void checkNotUp(final VirtualNode node, final Set<VirtualNode> group) {
        final Duration now = run.cluster().elapsed();
        final Minority last = minorities.get(node.id());
        final boolean continues = last != null && last.group().containsAll(group);
        final Minority minority = new Minority(
                group, continues ? last.since() : now, continues && last.group().size() == 1 ? last.aloneSince() : now);
        minorities.put(node.id(), minority);
        final Duration delay = run.phase() == Phase.HEALED ? Duration.ZERO : MAX_DELAY;
        final Duration lasted = now.minus(minority.since());
        final boolean isOverdue = lasted.compareTo(GROUP_TIMEOUT.plus(delay)) > 0
                || now.minus(minority.aloneSince()).compareTo(ALONE_TIMEOUT.plus(delay)) > 0;
        if (isOverdue && node.store().selfStatus() == NodeStatus.UP) {
            run.fail(node.id() + " is UP without a majority, in a group of " + countActive(group) + " of " + minSize()
                    + " for " + lasted.toMillis() + " ms; its quorum is " + explanation(node));
        }
    }

    private boolean canSend(final VirtualNode from, final VirtualNode to) {
        return !run.cluster().network().faults().isCut(from.address(), to.address());
    }

    private boolean areConnected(final VirtualNode one, final VirtualNode other) {
        return canSend(one, other) && canSend(other, one);
    }

    private boolean isActive(final VirtualNode node) {
        return !run.quorum.domainOf(node.id()).equals(inactiveDomain);
    }

    private int countActive(final Collection<VirtualNode> nodes) {
        return (int) nodes.stream().filter(this::isActive).count();
    }

    /** Returns the smallest size from which a node may compute its quorum. */
    private int minSize() {
        if (run.settings.mode() == MembershipMode.MANAGED) {
            return countActive(run.members());
        }
        final int inactive = run.members().size() - countActive(run.members());
        return Math.max(run.quorum.expectedMembers(), knownMembers) - inactive;
    }

    /** Returns the largest such size. A node may not know the domain of a member that is away or that it has removed. */
    private int maxSize() {
        final int all = run.members().size();
        if (run.settings.mode() == MembershipMode.OPEN) {
            return Math.max(run.quorum.expectedMembers(), all);
        }
        return run.quorum.declaresIdsOnly()
                ? all - (run.repaired().size() - countActive(run.repaired()))
                : countActive(run.members());
    }

    private static String explanation(final VirtualNode node) {
        return node.store().view().quorum().explanation();
    }
}
