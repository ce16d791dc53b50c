package io.gossip.core.antientropy;

import io.gossip.Generation;
import io.gossip.core.membership.Member;
import io.gossip.core.wire.DigestKind;
import io.gossip.core.wire.sbe.DigestDecoder;
import io.gossip.store.OwnerDigest;
import io.gossip.store.Replica;
import org.agrona.collections.LongArrayList;

/**
 * Compares a peer's digest with what is held here: sends what the peer lacks, wants what this node lacks. Where a row
 * cannot tell, the own exact entry goes back as a pull, and the peer decides. Protocol thread only.
 */
final class DigestAnswer implements Replica.DigestVisitor {
    private static final long PREFIX = 0xFFFF_FFFFL;

    private final Replica replica;
    private final DeltaSender sender;
    private final Pulls pulls;
    private final Comparison comparison;
    private final OwnerDigest asker = new OwnerDigest();
    private final OwnerDigest visible = new OwnerDigest();
    private DigestDecoder.RowsDecoder rows;
    /** Owners held here that the last answered offer covers and does not list. The caller empties it. */
    final LongArrayList unlisted = new LongArrayList();

    private boolean hasRow;
    private long rangeTo;
    private final Turns turns = Turns.ofAnswerer();
    /** Last prefix that is compared now. */
    private long turnTo;

    private Member peer;
    private long nowNs;

    DigestAnswer(final Replica replica, final DeltaSender sender, final Pulls pulls) {
        this.replica = replica;
        this.sender = sender;
        this.pulls = pulls;
        this.comparison = new Comparison(sender, pulls);
    }

    /** Answers rows and exact entries of a digest. */
    void answer(final Member peer, final DigestDecoder digest, final long now) {
        this.peer = peer;
        nowNs = now;
        sender.begin(peer, now);
        unlisted.clear();
        if (digest.kind() == DigestKind.OFFER.code()) {
            sender.onUnsolicited();
            compareInTurn(digest);
            sender.endTurn(turns);
        } else {
            // A pull names whom it wants.
            rangeTo = -1;
            compareRows(digest, 0, PREFIX);
            compareEntries(digest);
        }
        sender.end();
        pulls.flush(peer);
    }

    /** There may be no room for all that the peer lacks: exact entries have their place in the circle, too, after the last row. */
    private void compareInTurn(final DigestDecoder digest) {
        final long from = digest.rangeFrom();
        rangeTo = digest.rangeTo();
        final long first = Math.max(from, firstInTurn(digest));
        compareRows(digest, first, PREFIX);
        compareEntries(digest);
        digest.sbeRewind();
        compareRows(digest, from, first - 1);
        for (final DigestDecoder.EntriesDecoder entry : digest.entries()) {
            unlisted.removeLong(entry.owner());
        }
    }

    /** @return prefix of the row whose turn it is, 0 when there are none */
    private long firstInTurn(final DigestDecoder digest) {
        final DigestDecoder.RowsDecoder all = digest.rows();
        long prefix = 0;
        for (long left = turns.placeIn(all.count()); left >= 0 && all.hasNext(); left--) {
            prefix = all.next().ownerPrefix();
        }
        digest.sbeRewind();
        return prefix;
    }

    private void compareEntries(final DigestDecoder digest) {
        for (final DigestDecoder.EntriesDecoder entry : digest.entries()) {
            onEntry(entry);
        }
    }

    private void compareRows(final DigestDecoder digest, final long from, final long to) {
        turnTo = to;
        rows = digest.rows();
        nextRow();
        if (hasRow || rangeTo >= 0) {
            replica.forEachDigest(from << 32, this);
        }
        while (hasRow) {
            nextRow();
        }
    }

    private void nextRow() {
        hasRow = rows.hasNext();
        if (hasRow) {
            rows.next();
        }
    }

    /** Own digests come by rising hash, and so do the rows of an honest peer: one pass over both. */
    @Override
    public boolean onDigest(final OwnerDigest own) {
        final long prefix = own.ownerHash() >>> 32;
        while (hasRow && (rows.ownerPrefix() & PREFIX) < prefix) {
            nextRow();
        }
        if (prefix > turnTo) {
            return false;
        }
        if (hasRow && (rows.ownerPrefix() & PREFIX) == prefix) {
            // The row stays current: a second owner here with the same prefix is compared, too, and then asked about.
            comparison.compare(own, (int) rows.generationTag(), (int) rows.versionLow(), nowNs);
        } else if (prefix <= rangeTo) {
            unlisted.addLong(own.ownerHash());
        }
        return hasRow || prefix <= rangeTo;
    }

    private void onEntry(final DigestDecoder.EntriesDecoder entry) {
        final long owner = entry.owner();
        if (!replica.visible(owner, visible)) {
            return;
        }
        final long counter = entry.generation().counter();
        final long nonce = entry.generation().nonce();
        final boolean isComplete = (entry.flags() & 1) != 0;
        final int order = Generation.compare(counter, nonce, visible.counter(), visible.nonce());
        asker.set(owner, counter, nonce, entry.frontier(), entry.floor(), isComplete, false);
        pulls.onPosition(peer, asker, nowNs);
        if (order > 0 || (order == 0 && entry.frontier() > visible.frontier())) {
            pulls.onNews(owner, nowNs);
            pulls.want(owner, nowNs);
        } else {
            sender.add(asker);
        }
    }
}
