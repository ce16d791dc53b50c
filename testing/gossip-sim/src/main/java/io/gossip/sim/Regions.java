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
 * Simulates the links between the regions of a cluster. A node's region is the part of its id before the slash, as in {@code r0/n3}.
 * Each region has one shared outbound link, and the last region also has a shared inbound link. Nodes that are added later belong to
 * no region. Not thread-safe.
 */
public final class Regions {
    /** Maximum number of regions. */
    public static final int MAX_REGIONS = 100;

    private static final Bandwidth NARROW = Bandwidth.ofKilobits(512);

    /** The outbound link of each region. */
    private final List<SharedLink> outward = new ArrayList<>();
    /** The inbound link of the last region. */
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
            throw new InvalidValueException("at least two regions are required, regions=" + byRegion.keySet());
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
     * {@return node ids such as {@code r0/n0} and {@code r1/n0}, or {@code n0} and so on for a single region}
     *
     * @param nodes the number of nodes, at least 1
     * @param regions the number of regions, over which the nodes are spread evenly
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
     * Connects the regions of a cluster by shared links.
     *
     * @param cluster the cluster
     * @param between the latency and loss between regions
     * @throws InvalidValueException if all nodes are in one region
     */
    public static Regions connect(final VirtualCluster cluster, final LinkModel between) {
        final Regions regions = new Regions(Arguments.notNull(cluster, "cluster"));
        regions.link(between);
        return regions;
    }

    /** Sets the latency and loss between regions. */
    public void link(final LinkModel between) {
        Arguments.notNull(between, "between");
        outward.forEach(link -> link.link(between));
    }

    /** Limits the bandwidth of the last region's link in both directions. */
    public void narrow(final Bandwidth value) {
        bandwidth = Arguments.notNull(value, "bandwidth");
        carry(value);
    }

    /**
     * Congests the last region's link with background traffic until {@link #relieve}. An unlimited link is first limited to 512
     * kbit/s, and stays so.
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

    /** {@return the bytes sent between regions so far, excluding network headers} */
    public long bytes() {
        return outward.stream().mapToLong(SharedLink::bytes).sum();
    }
}
