package io.gossip.rollout;

import io.gossip.BuilderSettings;
import io.gossip.NodeInfo;
import io.gossip.StoreKey;
import io.gossip.core.node.RestoredRecord;
import io.gossip.sim.VirtualNode;
import io.gossip.spi.name.ZoneRecord;
import java.util.Map;
import java.util.TreeMap;

/** Gives a simulated node the settings of a builder, and the record that a real node would begin with. */
final class Redeployment {
    private Redeployment() {}

    /** Prepares the next start of a stopped node. */
    static void prepare(
            final VirtualNode node, final BuilderSettings settings, final Map<String, NodeInfo.Entry> journal) {
        node.deploy(settings.configuration().node(), settings.operations(), memory -> {
            new TreeMap<>(journal)
                    .forEach((key, entry) ->
                            entry.value().ifPresent(value -> memory.store().updateSelf(StoreKey.bytes(key), value)));
            RestoredRecord.removeStaleEntries(memory);
            if (settings.operations().zone().isEmpty()) {
                memory.store().removeSelf(ZoneRecord.KEY);
            } else {
                memory.store().updateSelf(ZoneRecord.KEY, settings.operations().zone());
            }
        });
    }
}
