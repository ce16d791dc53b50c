package io.gossip.spi.duty;

import io.gossip.GossipStore;
import io.gossip.NodeId;
import io.gossip.spi.ModuleReporter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reports the holders of leases, as the records of live members name them. */
public final class DutyReporter implements ModuleReporter {
    /** The name of the gauge that has a series for each duty and lock. */
    public static final String SINCE = "gossip.duty.since";

    private static final int MAX_ROWS = 1_000;
    private static final double MS_PER_SECOND = 1_000;

    /** Called by {@link java.util.ServiceLoader}. */
    public DutyReporter() {}

    @Override
    public boolean ownsKey(final String key) {
        return key.equals(DutyRecord.KEY.name());
    }

    @Override
    public List<Gauge> gauges(final GossipStore store) {
        final Map<String, Double> since = new HashMap<>();
        double here = 0;
        double free = 0;
        for (final DutyTable.Row lease : DutyTable.of(DutyTable.up(store))) {
            if (lease.holder().isEmpty()) {
                free++;
            } else if (lease.holder().get().equals(store.nodeId())) {
                here++;
                since.merge(lease.part().duty(), lease.sinceMs() / MS_PER_SECOND, Math::max);
            }
        }
        return List.of(
                new Gauge(
                        "gossip.duties",
                        "",
                        "Leases on shards and locks that this node holds (here) or that have no holder (free)",
                        "state",
                        Map.of("here", here, "free", free)),
                new Gauge(
                        SINCE,
                        "seconds",
                        "When this node acquired its lease on the duty or lock, in seconds since 1970",
                        "duty",
                        since));
    }

    @Override
    public void addRows(final GossipStore store, final Tables tables) {
        final List<DutyTable.Share> shares = DutyTable.shares(DutyTable.up(store));
        for (final DutyTable.Share share : shares.subList(0, Math.min(MAX_ROWS, shares.size()))) {
            tables.addRow("duties")
                    .put("name", share.duty())
                    .put("parts", share.partsText())
                    .put("holder", share.holder().map(NodeId::value).orElse(""))
                    .put("since", share.sinceMs());
        }
    }
}
