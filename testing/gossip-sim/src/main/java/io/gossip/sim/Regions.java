package io.gossip.sim;

import io.gossip.InvalidValueException;
import io.gossip.sim.network.Bandwidth;
import io.gossip.sim.network.LinkModel;
import io.gossip.sim.network.SharedLink;
import io.gossip.spi.Arguments;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The nodes of a cluster by the region in their ids, which is what stands before the slash, as in {@code r0/n3}. What a region sends to the
 * others shares one link, and so does what the last region gets from them. Nodes that come later are in none. One thread.
 */
public final class Regions {
    /** More are refused. */
    public static final int MAX_REGIONS = 100;

    private static final Bandwidth NARROW = Bandwidth.ofKilobits(512);

    /** What each region sends to the others. */
    private final List<SharedLink> outward = new ArrayList<>();
    /** What the last one gets from them. */
    private final SharedLink toLast;

    private Bandwidth bandwidth = Bandwidth.UNLIMITED;

    private Regions(final VirtualCluster cluster) {
        final Map<String, Set<String>> byRegion = new LinkedHashMap<>();
        final Set<String> all = new LinkedHashSet<>();
        for (final VirtualNode node : cluster.nodes()) {
            final String id = node.id().value();
            all.add(id);
            byRegion.computeIfAbsent(id.substring(0, Math.max(0, id.indexOf('/'))), region -> new LinkedHashSet<>())
                    .add(id);
        }
        if (byRegion.size() < 2) {
            throw new InvalidValueException("must be two regions at least, regions=" + byRegion.keySet());
        }
        Set<String> last = Set.of();
        Set<String> others = Set.of();
        for (final Set<String> region : byRegion.values()) {
            last = region;
            others = new LinkedHashSet<>(all);
            others.removeAll(region);
            outward.add(cluster.share(region, others));
        }
        toLast = cluster.share(others, last);
    }

    /**
     * {@return their ids, {@code r0/n0}, {@code r1/n0} and so on; {@code n0} and so on for one region}
     *
     * @param nodes how many, from 1
     * @param regions in how many regions, as equally as can be, from 1
     */
    public static String[] ids(final int nodes, final int regions) {
        Arguments.inRange(regions, 1, MAX_REGIONS, "regions");
        final String[] ids = new String[nodes];
        for (int i = 0; i < nodes; i++) {
            ids[i] = regions == 1 ? "n" + i : "r" + i % regions + "/n" + i / regions;
        }
        return ids;
    }

    /**
     * Connects the regions of a cluster by links that they share.
     *
     * @param cluster whose regions are connected from now on
     * @param between how packets fare from one to another
     * @throws InvalidValueException when all nodes are in one region
     */
    public static Regions connect(final VirtualCluster cluster, final LinkModel between) {
        final Regions regions = new Regions(Arguments.notNull(cluster, "cluster"));
        regions.link(between);
        return regions;
    }

    /** Changes how packets fare from one region to another. */
    public void link(final LinkModel between) {
        Arguments.notNull(between, "between");
        outward.forEach(link -> link.link(between));
    }

    /** Limits what the last region sends to the others, and what it gets from them. */
    public void narrow(final Bandwidth value) {
        bandwidth = Arguments.notNull(value, "bandwidth");
        carry(value);
    }

    /**
     * Lets a long transfer of somebody else fill both directions of the last region's link, until {@link #relieve}. One that is not limited
     * has 512 kbit/s from now on.
     */
    public void fill() {
        bandwidth = bandwidth.equals(Bandwidth.UNLIMITED) ? NARROW : bandwidth;
        carry(bandwidth.filled());
    }

    /** Undoes {@link #fill}. */
    public void relieve() {
        carry(bandwidth);
    }

    private void carry(final Bandwidth value) {
        outward.get(outward.size() - 1).bandwidth(value);
        toLast.bandwidth(value);
    }

    /** {@return packets and messages that regions have sent each other so far} */
    public long packets() {
        return outward.stream().mapToLong(SharedLink::packets).sum();
    }

    /** {@return their bytes, without headers below the packet} */
    public long bytes() {
        return outward.stream().mapToLong(SharedLink::bytes).sum();
    }
}
