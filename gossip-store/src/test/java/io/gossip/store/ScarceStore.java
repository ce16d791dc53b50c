package io.gossip.store;

import io.gossip.Generation;
import io.gossip.NodeId;
import io.gossip.StoreLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A store that may run out of memory, somebody who listens to it, and what must hold whatever happened. */
final class ScarceStore implements ReplicaListener {
    static final NodeId SELF = NodeId.of("self");
    static final NodeId OWNER = NodeId.of("o");
    static final NodeId NEW = NodeId.of("new");
    static final KeyedHash HASH = KeyedHash.of("scarce", "1");

    private final OwnRecordStore store = OwnRecordStore.open(
            SELF,
            OwnRecordStore.emptyImage(new Generation(1, 1)),
            HASH,
            StoreLimits.defaults(),
            OwnRecordStore.Rules.PLAIN);
    private final List<NodeId> peers = new ArrayList<>(List.of(OWNER, NEW));
    private long[] told = {0, 0};

    ScarceStore() {
        replica().listener(this);
        replica().hold(OWNER);
    }

    Replica replica() {
        return store.replica();
    }

    SelfWriter self() {
        return store.self();
    }

    ScarceStore holdOthers(final int count) {
        for (int i = 0; i < count; i++) {
            peers.add(NodeId.of("other" + i));
            replica().hold(peers.get(peers.size() - 1));
        }
        return this;
    }

    /** Needs memory itself to note what it heard. */
    @Override
    public void onPublish(
            final NodeId owner,
            final long ownerHash,
            final long counter,
            final long nonce,
            final long fromVersionExclusive,
            final long toVersion,
            final boolean newLife) {
        told = new long[] {counter, toVersion};
    }

    @Override
    public void onForgotten(final NodeId owner) {
        told = new long[] {0, 0};
    }

    /** All that others can see of it. */
    String state() {
        final StringBuilder state = new StringBuilder().append(store.reader().snapshot(SELF));
        for (final NodeId peer : peers) {
            state.append(peer)
                    .append(replica().isHeld(peer) ? " held " : " ")
                    .append(replica().isAside(peer) ? "aside " : "")
                    .append(store.reader().snapshot(peer));
        }
        final Map<String, Long> times = new TreeMap<>();
        self().forEachTimeLeft(0, times::put);
        return state.append(times).toString();
    }

    /** What is wrong, to be asked once; empty when nothing is. */
    List<String> faults() {
        final List<String> faults = new ArrayList<>();
        replica().onRound(); // what was left to do is done by now
        if (replica().rootHash() != hashOfVisible()) {
            faults.add("the root hash is not that of what is visible");
        }
        final OwnerSnapshot seen = store.reader().snapshot(OWNER);
        if (replica().isHeld(OWNER)
                && (told[0] != (seen == null ? 0 : seen.generation().counter())
                        || told[1] != (seen == null ? 0 : seen.version()))) {
            faults.add("the listener was told of another state");
        }
        for (final NodeId peer : peers) {
            if (replica().isHeld(peer) && !replica().isAside(peer) && replica().owner(HASH.of(peer)) == null) {
                faults.add("held by id and not by hash");
            }
        }
        addLeaks(faults);
        return faults;
    }

    private long hashOfVisible() {
        final long[] root = new long[1];
        replica().forEachVisible(0, seen -> {
            root[0] ^= HASH.mix(seen.ownerHash(), seen.counter(), seen.nonce(), seen.frontier());
            return true;
        });
        return root[0];
    }

    private void addLeaks(final List<String> faults) {
        replica().hold(OWNER);
        final OwnerRecord record = store.record(OWNER);
        peers.forEach(replica()::release);
        if (record.memory().used() != 0) {
            faults.add("memory of peers is in use, and nobody is held");
        }
        for (int counter = 9; counter < 12; counter++) {
            self().relive(new Generation(counter, 9));
            replica().rootHash(); // looks at that view, so the next life puts it aside
        }
        self().relive(new Generation(12, 9));
        final int reserves = store.record(SELF).overwriteTable() == null ? 0 : 1;
        if (store.record(SELF).memory().used() != (2L + reserves) * blockOfSelf()) {
            faults.add("own memory is in use beside the visible view, the one aside and the reserve");
        }
    }

    private int blockOfSelf() {
        final View view = new View();
        store.record(SELF).show(view);
        final int header = 8;
        final int alignment = 16;
        return view.length() + header + alignment - 1 & -alignment;
    }
}
