package io.gossip.sim.swarm;

import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** Cuts the paths of a healed cluster in the ways that matter for the quorum. */
final class Cuts {
    /** The kinds of cut. The first three separate a group from the other members. */
    enum Kind {
        /** The group can receive from the others, but not send to them. */
        MUTE,
        /** The group can send to the others, but not receive from them. */
        DEAF,
        PARTITION,
        /** Each direction of each path is cut at random. */
        PARTIAL,
        /** A failure domain is cut off, and every node declares it inactive. */
        FAILOVER
    }

    private final SwarmRun run;
    private final VirtualCluster cluster;
    private final RandomGenerator random;

    Cuts(final SwarmRun run) {
        this.run = run;
        this.cluster = run.cluster();
        this.random = run.random("cuts");
    }

    /** Draws the cuts of this run, in order. */
    List<Kind> draw() {
        final List<Kind> kinds = new ArrayList<>();
        kinds.add(Draw.oneOf(random, List.of(Kind.MUTE, Kind.MUTE, Kind.DEAF)));
        kinds.add(Draw.oneOf(random, List.of(Kind.PARTITION, Kind.PARTIAL)));
        if (run.quorum.domains() > 0) {
            kinds.add(Kind.FAILOVER);
        }
        return kinds;
    }

    void apply(final Kind kind) {
        final List<VirtualNode> others = new ArrayList<>(run.repaired());
        final List<VirtualNode> group = new ArrayList<>();
        if (kind == Kind.PARTIAL) {
            cutAtRandom(others);
            return;
        }
        if (kind == Kind.FAILOVER) {
            final String domain =
                    run.deployment.domainOf(Draw.oneOf(random, others).id());
            others.stream()
                    .filter(node -> run.deployment.domainOf(node.id()).equals(domain))
                    .forEach(group::add);
            others.removeAll(group);
            run.deployment.deactivate(domain, run.repaired());
        } else {
            for (int left = Math.max(1, Draw.oneOf(random, 1, 1, 2, (others.size() - 1) / 2, others.size() / 2));
                    left > 0;
                    left--) {
                group.add(others.remove(random.nextInt(others.size())));
            }
        }
        run.note("cut " + kind + " " + group.stream().map(VirtualNode::id).toList());
        if (kind != Kind.DEAF) {
            cutAll(group, others);
        }
        if (kind != Kind.MUTE) {
            cutAll(others, group);
        }
    }

    private void cutAll(final List<VirtualNode> senders, final List<VirtualNode> receivers) {
        for (final VirtualNode from : senders) {
            receivers.forEach(to -> cluster.cut(from.id().value(), to.id().value()));
        }
    }

    private void cutAtRandom(final List<VirtualNode> nodes) {
        final int percent = Draw.oneOf(random, 10, 30, 60, 85);
        for (final VirtualNode from : nodes) {
            final List<VirtualNode> receivers = new ArrayList<>();
            for (final VirtualNode to : nodes) {
                if (!to.equals(from) && random.nextInt(100) < percent) {
                    receivers.add(to);
                }
            }
            run.note("cut from " + from.id() + " to "
                    + receivers.stream().map(VirtualNode::id).toList());
            cutAll(List.of(from), receivers);
        }
    }

    void heal() {
        run.note("heal the cuts");
        cluster.heal();
        if (run.quorum.domains() > 0) {
            run.deployment.deactivate(QuorumSettings.STANDBY, run.repaired());
        }
    }
}
