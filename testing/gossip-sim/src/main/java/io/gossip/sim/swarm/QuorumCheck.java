package io.gossip.sim.swarm;

import io.gossip.GossipEvent;
import io.gossip.MembershipMode;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.sim.VirtualNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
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
 *
 * <p>While faults last, the nodes that they have not touched must not declare each other DOWN. If they include a majority, they must stay UP.
 */
final class QuorumCheck implements Workload {
    /** The documented time after which a minority of several nodes is not UP. */
    private static final Duration GROUP_TIMEOUT = Duration.ofSeconds(30);
    /** The size up to which that time is documented. A round of probes takes longer in a larger cluster. */
    private static final int DOCUMENTED_SIZE = 36;
    /** Degraded links deliver a packet up to this much later. */
    private static final Duration MAX_DELAY = Duration.ofSeconds(5);

    private static final Duration INTERVAL = Duration.ofMillis(100);

    /** A group without a majority, which has not gained a member since the given time. */
    private record Minority(Set<VirtualNode> group, Duration since, Duration aloneSince) {}

    private final SwarmRun run;
    private final Map<NodeId, Minority> minorities = new HashMap<>();
    private int knownMembers;
    private Duration nextCheck = Duration.ZERO;
    private int seenFaults;
    private final List<String> violations = new ArrayList<>();

    QuorumCheck(final SwarmRun run) {
        this.run = run;
        run.onEvent = this::onEvent;
    }

    /** Returns the time after which a minority of several nodes is not UP. */
    Duration groupTimeout() {
        final int size = Math.max(DOCUMENTED_SIZE, run.variant.isDeployed() ? run.settings.nodes() : 0);
        return run.timing.ofSuspicions(GROUP_TIMEOUT.multipliedBy(size).dividedBy(DOCUMENTED_SIZE));
    }

    /** Events reveal even a loss of the quorum that ends between two steps. */
    private void onEvent(final NodeId observer, final GossipEvent event) {
        if (run.untouched.contains(observer)
                && run.untouched.contains(event.node())
                && (event instanceof GossipEvent.MemberFailed
                        || (event instanceof GossipEvent.SelfStatusChanged && isMajorityUntouched()))) {
            violations.add(observer + " has reported " + event + " at "
                    + run.cluster().elapsed().toMillis() + " ms, although no fault has touched " + event.node());
        }
    }

    /** Returns whether the members that no fault has touched include a majority. */
    boolean isMajorityUntouched() {
        return 2
                        * run.untouched.stream()
                                .filter(run.deployment::counts)
                                .filter(run.deployment::isActive)
                                .count()
                > maxSize();
    }

    @Override
    public void onNodeStarted(final VirtualNode node) {
        minorities.remove(node.id());
    }

    @Override
    public void onStep() {
        violations.forEach(run::fail);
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
        // A side that has forgotten the other may be UP. The margin covers the checks at the end of a cut.
        final Duration remembered = Collections.min(List.of(
                run.settings.failureCountsFor(), run.settings.retention().forgetAfter()));
        knownMembers = remembered.compareTo(groupTimeout().multipliedBy(2)) >= 0
                ? run.repaired().size()
                : 0;
    }

    /** Describes a repaired member that has paths to a majority of repaired members, but is not UP. */
    @Override
    public Optional<String> pending() {
        for (final VirtualNode node : run.repaired()) {
            if (isActive(node) && node.store().selfStatus() != NodeStatus.UP) {
                final long reached = run.repaired().stream()
                        .filter(peer -> counts(peer) && (peer.equals(node) || areConnected(node, peer)))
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
            rest.removeAll(new HashSet<>(next));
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
        final boolean isOverdue = lasted.compareTo(groupTimeout().plus(delay)) > 0
                || now.minus(minority.aloneSince())
                                .compareTo(run.timing.silence().multipliedBy(2).plus(delay))
                        > 0;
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
        return run.deployment.isActive(node.id());
    }

    private boolean counts(final VirtualNode node) {
        return isActive(node) && run.deployment.counts(node.id());
    }

    private int countActive(final Collection<VirtualNode> nodes) {
        return (int) nodes.stream().filter(this::counts).count();
    }

    /** Returns the smallest size from which a node may compute its quorum. */
    private int minSize() {
        if (run.settings.mode() == MembershipMode.MANAGED) {
            return countActive(run.members());
        }
        final int inactive = run.members().size() - countActive(run.members());
        return Math.max(run.quorum.expectedMembers(), knownMembers) - inactive;
    }

    /** Returns the largest such size. A node may not know the undeclared domain of a member that is away. */
    private int maxSize() {
        final boolean areDeclared = run.deployment.declaresDomains(run.settings.mode());
        final int counted = (int) run.members().stream()
                .filter(node -> run.deployment.counts(node.id()))
                .filter(node ->
                        isActive(node) || !(areDeclared || run.repaired().contains(node)))
                .count();
        final int expected = run.quorum.expectedMembers();
        if (run.settings.mode() == MembershipMode.MANAGED) {
            return counted;
        }
        if (areDeclared && expected == run.members().size()) {
            // Active domains that contain most of the expected members need half of those up.
            return 2 * counted > expected ? Math.max(expected - 1, counted) : counted;
        }
        return Math.max(expected, counted);
    }

    private static String explanation(final VirtualNode node) {
        return node.store().view().quorum().explanation();
    }
}
