package io.gossip.sim.swarm;

import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.Bandwidth;
import io.gossip.sim.network.SharedLink;
import io.gossip.spi.name.ZoneRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Spreads the members over regions, and congests the link that the members of a region share. A region without repaired members stays
 * congested while the others must make progress. Joiners and members with a new address bypass the shared links.
 */
final class RegionFaults implements Workload {
    private static final int STEPS_PER_FAULT = 300;

    private record Region(int number, SharedLink outbound, SharedLink inbound) {}

    private final SwarmRun run;
    private final RandomGenerator random;
    private final RegionLayout layout;
    private final List<Region> regions = new ArrayList<>();

    RegionFaults(final SwarmRun run) {
        this.run = run;
        this.random = run.random("regions");
        this.layout = run.variant.isDeployed() ? run.deployment.sites : RegionLayout.draw(random);
        if (layout.count() > 1) {
            run.note(layout.toString());
            run.links.regions(layout);
            IntStream.range(0, Math.min(layout.count(), run.settings.nodes())).forEach(this::connect);
        }
    }

    private void connect(final int region) {
        final Set<String> inside = ids(region, true);
        final Set<String> outside = ids(region, false);
        regions.add(new Region(
                region, run.cluster().share(inside, outside), run.cluster().share(outside, inside)));
    }

    private Set<String> ids(final int region, final boolean isInside) {
        return run.members().stream()
                .filter(node -> (layout.regionOf(node) == region) == isInside)
                .map(node -> node.id().value())
                .collect(Collectors.toSet());
    }

    @Override
    public void onNodeStarted(final VirtualNode node) {
        if (layout.hasZones()) {
            node.store().updateSelf(ZoneRecord.KEY, "region-" + layout.regionOf(node));
        }
    }

    @Override
    public void onStep() {
        if (run.areFaultsAllowed() && !regions.isEmpty() && random.nextInt(STEPS_PER_FAULT) == 0) {
            final Region region = Draw.oneOf(random, regions);
            if (random.nextInt(4) == 0) {
                delay(region);
            } else {
                limit(region, random.nextBoolean());
            }
        }
    }

    @Override
    public void onPhase(final Phase phase) {
        if (phase == Phase.REJOIN || phase == Phase.HEALED) {
            for (final Region region : regions) {
                limit(region, phase == Phase.REJOIN && !hasRepairedMember(region));
            }
        }
    }

    private boolean hasRepairedMember(final Region region) {
        return run.repaired().stream().anyMatch(node -> layout.regionOf(node) == region.number());
    }

    /** Lets foreign traffic hold up the packets of a wide link: for 1 s in both directions, or 2 s in one. */
    private void delay(final Region region) {
        final List<SharedLink> links = Draw.oneOf(
                random,
                List.of(
                        List.of(region.outbound()),
                        List.of(region.inbound()),
                        List.of(region.outbound(), region.inbound())));
        // Foreign traffic fills four fifths of the queue.
        final Bandwidth bandwidth = Bandwidth.ofKilobits(100_000)
                .withQueue(Duration.ofMillis(2_500 / links.size()))
                .filled();
        run.note(links.size() + " directions of the link of region " + region.number() + " carry " + bandwidth);
        links.forEach(link -> link.bandwidth(bandwidth));
    }

    private void limit(final Region region, final boolean isCongested) {
        final Bandwidth narrow = Bandwidth.ofKilobits(Draw.oneOf(random, 256, 2_000, 100_000));
        final Bandwidth bandwidth =
                !isCongested ? Bandwidth.UNLIMITED : random.nextBoolean() ? narrow.filled() : narrow;
        run.note("the link of region " + region.number() + " carries " + bandwidth);
        region.outbound().bandwidth(bandwidth);
        region.inbound().bandwidth(bandwidth);
    }
}
