package io.gossip.simulation;

import static io.gossip.simulation.Clusters.KEY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.ClusterDomainState;
import io.gossip.GossipIntervals;
import io.gossip.MembershipMode;
import io.gossip.NodeAddress;
import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.NodeUpdate;
import io.gossip.QuorumProvider;
import io.gossip.Retention;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.LinkModel;
import io.gossip.sim.trace.TraceHash;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What {@link TraceHashSimulation} does not do: a managed cluster whose failure domains are switched off and on, that holds
 * more than a hundred owners for a while, so that sketches take the place of digests, and that forgets the dead. Besides
 * the trace it pins what all nodes show and some of what they count, as not every reaction sends or reports something. The
 * rule for a new value is the same.
 */
@Tag("long")
class DomainTraceHashSimulation {
    private static final String PINNED = "1765c9ea56a72008";

    private static final int CORE = 18;
    private static final int LARGE = 112;
    /** Some newcomers find no place; what is left is more than a digest holds. */
    private static final int UNDECLARED = 88;
    /** By name: a new counter is no change of behaviour. */
    private static final Set<NodeCounter> COUNTED = EnumSet.of(
            NodeCounter.PACKETS_ACCEPTED,
            NodeCounter.PACKETS_DISCARDED,
            NodeCounter.MESSAGES_DISPATCHED,
            NodeCounter.CLAIMS_REFUSED,
            NodeCounter.NACKS,
            NodeCounter.SUSPICIONS,
            NodeCounter.SUSPICIONS_REFUTED,
            NodeCounter.SUSPICIONS_CONFIRMED,
            NodeCounter.REFUTATIONS,
            NodeCounter.CHUNKS_NOT_HELD,
            NodeCounter.PULLS_REPEATED,
            NodeCounter.SKETCHES_SOLVED,
            NodeCounter.SKETCHES_UNSOLVED);

    private final Map<String, ClusterDomainState> domains = new TreeMap<>();
    private final TraceHash shown = new TraceHash();
    private final List<VirtualNode> frozen = new ArrayList<>();
    private int turn;
    private final VirtualCluster cluster = VirtualCluster.builder()
            .nodes(CORE)
            .seed(Seeds.pinned(42))
            .membershipMode(MembershipMode.MANAGED)
            .intervals(GossipIntervals.lan().withQuorumTimeout(Duration.ofSeconds(4)))
            .link(LinkModel.lan().withLoss(0.03))
            .storeLimits(StoreLimits.defaults().withMaxUndeclaredOwners(UNDECLARED))
            .configure(config -> config.quorumProvider(QuorumProvider.failureDomains())
                    .probation(Duration.ofSeconds(10))
                    .retention(new Retention(Duration.ofSeconds(15), Duration.ofSeconds(20), Duration.ofSeconds(5))))
            .start();

    @Test
    void shouldGiveThePinnedTraceOnEveryJvm() {
        beginWithWrites();
        switchADomainOffAndOn();
        loseAWholeDomain();
        growAndShrink();
        isolateLeaveAndRestart();
        shown.add(cluster.traceHash());
        assertEquals(PINNED, String.format("%016x", shown.value()));
    }

    private void beginWithWrites() {
        declare("d0", ClusterDomainState.ACTIVE);
        declare("d1", ClusterDomainState.ACTIVE);
        declare("d2", ClusterDomainState.ACTIVE);
        run(20);
        for (final VirtualNode node : cluster.nodes()) {
            cluster.write(node.id().value(), KEY, "of " + node.id());
        }
        cluster.node("n4").store().updateSelf(StoreKey.utf8("lease"), "for a while", Duration.ofSeconds(5));
        cluster.node("n4").store().removeSelf(KEY);
        cluster.node("n5").store().removeSelf(KEY);
        cluster.node("n6").store().updateSelf(batch -> {
            for (int i = 0; i < 40; i++) {
                batch.put(StoreKey.utf8("key" + i), "x".repeat(100));
            }
        });
        run(4);
        // Its key's time, and that of what it deleted, end in one sleep.
        thaw();
        cluster.pause("n4");
        run(30);
        cluster.resume("n4");
        run(10);
        look();
    }

    private void switchADomainOffAndOn() {
        declare("d2", ClusterDomainState.INACTIVE);
        run(10);
        look();
        run(40);
        assertFalse(cluster.node("n2").node().takesPart(), "n2 has left with its domain");
        look();
        cluster.write("n2", KEY, "written meanwhile");
        declare("d2", ClusterDomainState.ACTIVE);
        run(40);
        assertTrue(cluster.views().allHold("n2", KEY, "written meanwhile"), "n2 is back");
        look();
    }

    private void loseAWholeDomain() {
        cluster.partition("n1", "n4", "n7", "n10", "n13", "n16");
        runUntilShown(NodeStatus.SUSPECT_DOWN);
        look();
        runUntilShown(NodeStatus.DOWN);
        look();
        cluster.heal();
        cluster.write("n1", KEY, "healed");
        run(40);
        look();
    }

    private void runUntilShown(final NodeStatus status) {
        for (int i = 0; i < 100 && Clusters.shown(cluster, "n0", "n1") != status; i++) {
            run(2);
        }
        assertEquals(status, Clusters.shown(cluster, "n0", "n1"));
    }

    /** The newcomers are a domain of their own, and go with it. */
    private void growAndShrink() {
        for (int i = CORE; i < LARGE; i++) {
            cluster.add("n" + i);
        }
        declare("new", ClusterDomainState.ACTIVE);
        run(15);
        cluster.crash("n50");
        cluster.write("n7", KEY, "to many");
        run(15);
        assertTrue(cluster.node("n0").node().counters().value(NodeCounter.SKETCHES_SOLVED) > 0, "sketches");
        look();
        declare("new", ClusterDomainState.INACTIVE);
        run(50);
        assertFalse(cluster.node("n60").node().takesPart(), "the newcomers have left");
        look();
    }

    /** For longer than the dead are remembered, so that who comes back starts over. */
    private void isolateLeaveAndRestart() {
        thaw();
        cluster.crash("n4");
        cluster.leave("n5");
        run(2);
        thaw();
        cluster.interfaceDown("n0");
        cluster.pause("n3");
        run(150);
        look();
        cluster.interfaceUp("n0");
        cluster.resume("n3");
        cluster.restartAt("n4", new NodeAddress("10.1.1.1", VirtualCluster.PORT));
        cluster.restart("n5");
        cluster.add("late");
        declare("d1", ClusterDomainState.ACTIVE);
        run(60);
        for (int i = 0; i < CORE; i++) {
            assertEquals(NodeStatus.UP, Clusters.shown(cluster, "n0", "n" + i));
        }
        look();
    }

    /**
     * Lets time pass while each node in turn is frozen for two ticks of eight, also when something changes after that. What a node
     * does in a duty cycle is then due at once, so that its order shows.
     */
    private void run(final int ticks) {
        for (int i = 0; i < ticks; i += 2) {
            thaw();
            turn++;
            int number = 0;
            for (final VirtualNode node : cluster.nodes()) {
                if (number++ % 4 == turn % 4 && node.isLive()) {
                    cluster.pause(node.id().value());
                    frozen.add(node);
                }
            }
            cluster.runTicks(2);
        }
    }

    private void thaw() {
        for (final VirtualNode node : frozen) {
            if (node.isPaused()) {
                cluster.resume(node.id().value());
            }
        }
        frozen.clear();
    }

    /** Tells everybody the state of one domain, and who is in which. Of newcomers only they themselves know. */
    private void declare(final String domain, final ClusterDomainState state) {
        domains.put(domain, state);
        final Map<NodeId, NodeUpdate> core = new TreeMap<>();
        for (int i = 0; i < CORE; i++) {
            final VirtualNode node = cluster.node("n" + i);
            core.put(node.id(), new NodeUpdate(Optional.of(node.address()), true, "d" + i % 3));
        }
        for (final VirtualNode node : cluster.nodes()) {
            if (node.isRunning()) {
                final Map<NodeId, NodeUpdate> declared = new TreeMap<>(core);
                declared.putIfAbsent(node.id(), new NodeUpdate(Optional.empty(), false, "new"));
                node.node().updateClusterDomainsActiveMap(domains);
                node.node().updateCluster(declared);
            }
        }
    }

    private void look() {
        final Map<NodeCounter, Long> counts = new EnumMap<>(NodeCounter.class);
        for (final VirtualNode node : cluster.nodes()) {
            if (node.isRunning()) {
                shown.add(node.store().view().toString());
                shown.add(node.store().localState().toString());
                COUNTED.forEach(
                        counter -> counts.merge(counter, node.node().counters().value(counter), Long::sum));
            }
        }
        counts.values().forEach(shown::add);
    }
}
