package io.gossip.store;

import io.gossip.store.memory.Memory;

/** Builds versions that no store would publish, for the mutations of the merge rules. */
final class Views {
    private Views() {}

    /** Makes a generation visible that has written nothing. */
    static void publishEmpty(final PeerRecord owner, final long counter, final long nonce) {
        owner.publish(build(owner, writes(), counter, nonce, 0), counter, nonce, 0);
    }

    /** Shows what an open stage holds so far on top of its base. */
    static boolean showStaged(final PeerRecord owner, final View view) {
        final Stage stage = owner.stage();
        final View staged = new View();
        final Writes writes = writes();
        writes.begin(owner.memory(), stage.isOnVisible() ? owner.address() : Memory.NONE);
        staged.wrap(owner.memory(), stage.entries());
        for (int row = staged.currentFrom(0); row < staged.rows(); row = staged.currentFrom(row + 1)) {
            writes.add(staged, row, staged.rowVersion(row));
        }
        return view.wrap(owner.memory(), build(owner, writes, stage.counter(), stage.nonce(), stage.frontier()));
    }

    /** Publishes the visible version without its tombstones up to a version, which no replica may do on its own. */
    static void collect(final PeerRecord owner, final long floor) {
        final View view = new View();
        owner.show(view);
        final Writes kept = writes();
        for (int row = view.currentFrom(0); row < view.rows(); row = view.currentFrom(row + 1)) {
            if (!view.isTombstone(row) || view.rowVersion(row) > floor) {
                kept.add(view, row, view.rowVersion(row));
            }
        }
        final long address = build(owner, kept, owner.counter(), owner.nonce(), owner.version());
        owner.publish(address, owner.counter(), owner.nonce(), owner.version());
    }

    private static Writes writes() {
        return new Writes(new SlotHash(1));
    }

    private static long build(
            final PeerRecord owner, final Writes writes, final long counter, final long nonce, final long version) {
        final ViewChange change = new ViewChange(writes);
        change.plan(true);
        return new ViewBuilder(change).build(owner.memory(), counter, nonce, version, 0);
    }
}
