package io.gossip.stress;

import io.gossip.Generation;
import io.gossip.store.ChunkBuffer;
import io.gossip.store.ChunkFlags;
import io.gossip.store.OwnerSnapshot;
import io.gossip.store.OwnerStore;
import org.openjdk.jcstress.infra.results.LLLL_Result;

/** A store in which writers of two keys race with the merging thread. Each actor calls one method, which first waits for the others. */
final class OwnRecordFixture {
    private final OwnerStore store = Rounds.store();
    private final ChunkBuffer claim =
            ChunkBuffer.unlimited().begin(Rounds.HASH.of(Rounds.SELF), 5, 7, 0, 0, 0, ChunkFlags.RESET);
    private final Meeting meeting;

    /** Creates a record whose only key has the value 4, at version 1. */
    OwnRecordFixture(final int actors) {
        meeting = new Meeting(actors);
        store.self().put(OwnKeys.GONE, 4L);
        claim.end(0);
    }

    /** Deletes that key, at version 2. */
    OwnRecordFixture withTombstone() {
        store.self().remove(OwnKeys.GONE);
        return this;
    }

    void putLeft() {
        meeting.arrive();
        store.self().put(OwnKeys.LEFT, 1L);
    }

    void putRight() {
        meeting.arrive();
        store.self().put(OwnKeys.RIGHT, 2L);
    }

    void putBoth() {
        putLeft();
        store.self().put(OwnKeys.RIGHT, 2L);
    }

    boolean purge() {
        meeting.arrive();
        return store.self().tryPurge(2);
    }

    /** Merges a claim of a higher generation of this node, and tries to start a still higher one. */
    String outbid() {
        meeting.arrive();
        return store.replica().merge(claim) + " " + store.self().tryRelive(new Generation(6, 1));
    }

    /** Reports "generation:version", the number of tombstones, and the sum of all values. */
    void report(final LLLL_Result result) {
        final OwnerSnapshot seen = store.reader().snapshot(Rounds.SELF);
        result.r2 = seen.generation().counter() + ":" + seen.version();
        result.r3 = seen.entries().values().stream()
                .filter(entry -> entry.value().isEmpty())
                .count();
        result.r4 = OwnKeys.value(store, OwnKeys.LEFT)
                + OwnKeys.value(store, OwnKeys.RIGHT)
                + OwnKeys.value(store, OwnKeys.GONE);
    }
}
