package io.gossip.core.node;

import io.gossip.GossipException;
import io.gossip.GossipStore;
import io.gossip.StoreKey;
import io.gossip.spi.Arguments;
import io.gossip.spi.annotation.Internal;
import io.gossip.spi.duty.DutyRecord;
import io.gossip.spi.service.CurrentProcess;
import io.gossip.spi.service.PlaceRecord;
import io.gossip.spi.service.ServiceRecord;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Removes from a restored record what has ended with its writer. The modules cannot do that, because the new process may never open them.
 *
 * @hidden
 */
@Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
public final class RestoredRecord {
    private RestoredRecord() {}

    /** Removes all leases and offers of duties, and the services and places of other JVMs. Call it before the node starts. */
    public static void removeStaleEntries(final NodeMemory memory) {
        final GossipStore store = Arguments.notNull(memory, "memory").store();
        for (final String key : memory.keysOf(store.nodeId())) {
            try {
                if (key.startsWith(ServiceRecord.PREFIX)) {
                    ServiceRecord.service(key)
                            .ifPresent(name -> removeIfStale(store, ServiceRecord.key(name), ServiceRecord::process));
                } else if (key.startsWith(PlaceRecord.PREFIX)) {
                    PlaceRecord.places(key)
                            .ifPresent(name -> removeIfStale(store, PlaceRecord.key(name), PlaceRecord::process));
                } else if (key.equals(DutyRecord.KEY_NAME)) {
                    removeLeases(store);
                }
            } catch (final GossipException e) {
                // Peers ignore a value that cannot be decoded, and it must not keep the journal from opening.
            }
        }
    }

    private static <T> void removeIfStale(
            final GossipStore store, final StoreKey<T> key, final Function<T, String> writer) {
        if (!store.value(store.nodeId(), key).map(writer).orElse("").equals(CurrentProcess.ID)) {
            store.removeSelf(key);
        }
    }

    /** A voter's bound and hold times stay, and so does the duty time, for which starting voters wait. */
    private static void removeLeases(final GossipStore store) {
        final DutyRecord last = store.value(store.nodeId(), DutyRecord.KEY).orElse(DutyRecord.NONE);
        if (!last.offers().isEmpty() || !last.away().isEmpty() || !last.held().isEmpty()) {
            store.updateSelf(
                    DutyRecord.KEY,
                    new DutyRecord(
                            Map.of(), Set.of(), Map.of(), last.rests(), last.bound(), last.timeMs(), last.revision()));
        }
    }
}
