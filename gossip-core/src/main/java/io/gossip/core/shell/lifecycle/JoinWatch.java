package io.gossip.core.shell.lifecycle;

import io.gossip.ContactState;
import io.gossip.JoinResult;
import io.gossip.LifecycleException;
import io.gossip.NodeAddress;
import io.gossip.core.node.GossipNode;
import io.gossip.core.shell.seeds.SeedFeed;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/**
 * Waits for answers until the time is over: of all addresses that were asked for, and of one of those that the sources of seeds know,
 * since that one tells of the others. Protocol thread only.
 */
public final class JoinWatch {
    /** How long a seed may take to answer once another member has listed it as up. It may have crashed a moment ago. */
    private static final int HEARSAY_TICKS = 5;

    private final List<NodeAddress> asked;
    private final Optional<SeedFeed> seeds;
    private long deadlineNs;
    private final CompletableFuture<JoinResult> result;

    public JoinWatch(
            final List<NodeAddress> asked,
            final Optional<SeedFeed> seeds,
            final long deadlineNs,
            final CompletableFuture<JoinResult> result) {
        this.asked = asked;
        this.seeds = seeds;
        this.deadlineNs = deadlineNs;
        this.result = result;
    }

    long deadlineNs() {
        return deadlineNs;
    }

    /** @return whether the result is there now */
    public boolean tryComplete(final GossipNode node, final long nowNs) {
        if (result.isDone()) {
            return true; // taken back
        }
        if (node.isStopped()) {
            fail(new LifecycleException(
                    "the node has stopped, nodeId=" + node.config().nodeId()));
            return true;
        }
        final JoinResult now = look(node, asked);
        final JoinResult found = look(node, seeds.isPresent() ? seeds.get().others() : Set.of());
        final boolean isFound = found.isJoined() || found.retrying().isEmpty();
        final boolean areSourcesDone =
                isFound && (seeds.isEmpty() || seeds.get().hasAnswered());
        final boolean isAnswered = areSourcesDone && now.retrying().isEmpty();
        if (areSourcesDone && !isAnswered && areAllHearsay(node, now.retrying())) {
            deadlineNs = Math.min(
                    deadlineNs,
                    nowNs + HEARSAY_TICKS * node.config().intervals().tickNs());
        }
        // Nobody answers a node that takes no part: not as long as its failure domain is not active.
        final boolean isOver = isAnswered || nowNs >= deadlineNs || !node.takesPart();
        if (isOver) {
            result.complete(together(now, found));
        }
        return isOver;
    }

    private static boolean areAllHearsay(final GossipNode node, final Set<NodeAddress> addresses) {
        for (final NodeAddress address : addresses) {
            if (!node.isContactHearsay(address)) {
                return false;
            }
        }
        return true;
    }

    private static JoinResult together(final JoinResult one, final JoinResult other) {
        final Set<NodeAddress> contacted = new TreeSet<>(one.contacted());
        contacted.addAll(other.contacted());
        final Map<NodeAddress, ContactState> failed = new TreeMap<>(one.failed());
        failed.putAll(other.failed());
        final Set<NodeAddress> retrying = new TreeSet<>(one.retrying());
        retrying.addAll(other.retrying());
        return new JoinResult(contacted, failed, retrying);
    }

    private static JoinResult look(final GossipNode node, final Collection<NodeAddress> addresses) {
        final Set<NodeAddress> contacted = new TreeSet<>();
        final Map<NodeAddress, ContactState> failed = new TreeMap<>();
        final Set<NodeAddress> retrying = new TreeSet<>();
        for (final NodeAddress address : addresses) {
            final ContactState state = node.contactState(address);
            switch (state) {
                case SELF -> {}
                case CONTACTED -> (node.isContactHearsay(address) ? retrying : contacted).add(address);
                case WAITING, UNREACHABLE -> retrying.add(address);
                default -> failed.put(address, state);
            }
        }
        return new JoinResult(contacted, failed, retrying);
    }

    void fail(final Throwable cause) {
        result.completeExceptionally(cause);
    }
}
