package io.gossip.sim.swarm;

import io.gossip.Gossiper;
import io.gossip.NodeId;
import io.gossip.duties.Duties;
import io.gossip.duties.LeaderElection;
import io.gossip.services.Services;
import io.gossip.sim.VirtualNode;
import io.gossip.spi.duty.DutyPart;
import io.gossip.spi.duty.DutyTable;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** Members change their offers and their leader. A long-lived cache must always give the same results as a lookup without one. */
final class LookupWorkload implements Workload {
    private static final String ELECTION = "leader";
    private static final List<String> SERVICES = List.of("web", "Billing");

    /** More than a cache keeps, so that it evicts. */
    private static final int UNKNOWN_NAMES = 1_500;

    private final SwarmRun run;
    private final RandomGenerator random;
    private final Map<NodeId, Member> members = new TreeMap<>();

    private record Member(VirtualNode node, Services services, Duties duties, LeaderElection election) {}

    LookupWorkload(final SwarmRun run) {
        this.run = run;
        this.random = run.random("lookups");
    }

    @Override
    public void onNodeStarted(final VirtualNode node) {
        final Duties duties = Duties.of(node.gossiper(), "n0");
        members.put(node.id(), new Member(node, Services.of(node.gossiper()), duties, duties.election(ELECTION)));
    }

    @Override
    public void onStep() {
        final Member member = List.copyOf(members.values()).get(random.nextInt(members.size()));
        if (!member.node.isRunning()) {
            return;
        }
        if (run.phase().isActive() && run.isUsable(member.node) && random.nextInt(20) == 0) {
            change(member);
            run.countOperations(1);
        }
        check(member);
    }

    private void change(final Member member) {
        final String service = SERVICES.get(random.nextInt(SERVICES.size()));
        switch (random.nextInt(20)) {
            case 0 -> {
                for (int i = 0; i < UNKNOWN_NAMES; i++) {
                    expect(member, "unknown", List.of(), member.services.instances("unknown" + i));
                }
            }
            case 1, 2 -> member.election.resign();
            case 3, 4, 5 -> member.services.withdraw(service);
            case 6, 7, 8 -> {
                final Object _ = member.services.drain(service);
            }
            default -> member.services.offer(service, 1 + random.nextInt(3));
        }
    }

    private void check(final Member member) {
        final Gossiper node = member.node.gossiper();
        final Services uncached = Services.of(node);
        for (final String service : SERVICES) {
            expect(member, "instances", uncached.instances(service), member.services.instances(service));
            expect(member, "live", uncached.liveInstances(service), member.services.liveInstances(service));
            expect(member, "candidates", uncached.candidates(service), member.services.candidates(service));
        }
        expect(member, "names", uncached.names(), member.services.names());
        expect(member, "holder", DutyTable.holder(node, new DutyPart(ELECTION, 0)), member.duties.holder(ELECTION));
    }

    private void expect(final Member member, final String lookup, final Object expected, final Object actual) {
        if (!expected.equals(actual)) {
            run.fail("a lookup is stale, node=" + member.node.id() + " lookup=" + lookup + " expected=" + expected
                    + " actual=" + actual);
        }
    }

    @Override
    public void onEnd() {
        members.values().stream().filter(member -> member.node.isRunning()).forEach(member -> member.duties.close());
    }
}
