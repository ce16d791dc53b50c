package io.gossip.duties.vote;

import io.gossip.NodeId;
import io.gossip.spi.duty.DutyPart;
import io.gossip.spi.duty.DutyRecord;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Who should have which part, as gossip proposes it. Follows from the records of those who are up, so that all members come to the same. Nobody
 * has more than its share, rounded up: of each duty, and of all duties that the same members offer. Who has a part within its share keeps it, so
 * nothing moves without need. What is free goes to the member with the highest hash of both that has room: rendezvous hashing (Thaler,
 * Ravishankar, 1998) with bounded loads (Mirrokni, Thorup, Zadimoghaddam, 2018).
 */
public final class Proposal {
    private final List<NodeId> members;
    private final List<DutyRecord> records = new ArrayList<>();
    private final long[] hashes;
    private final Map<DutyPart, NodeId> proposed = new TreeMap<>();

    private Proposal(final Map<NodeId, DutyRecord> up) {
        members = List.copyOf(up.keySet());
        hashes = new long[members.size()];
        for (int i = 0; i < hashes.length; i++) {
            records.add(up.get(members.get(i)));
            hashes[i] = Ballot.hash(members.get(i).value());
        }
    }

    /**
     * @param members records of those who are up
     * @return one of them for each part that somebody takes
     */
    public static Map<DutyPart, NodeId> of(final Map<NodeId, DutyRecord> members) {
        final Proposal proposal = new Proposal(new TreeMap<>(members));
        proposal.groups().forEach(proposal::divide);
        return proposal.proposed;
    }

    /** @return all parts by who takes them, each a bit by its place among the members */
    private Map<BitSet, List<DutyPart>> groups() {
        final Map<String, Integer> counts = new TreeMap<>();
        for (final DutyRecord record : records) {
            record.offers().forEach((duty, parts) -> counts.merge(duty, parts, Math::max));
        }
        final Map<BitSet, List<DutyPart>> groups = new HashMap<>();
        counts.forEach((duty, count) -> {
            for (int number = 0; number < count; number++) {
                final DutyPart part = new DutyPart(duty, number);
                groups.computeIfAbsent(takersOf(part), any -> new ArrayList<>()).add(part);
            }
        });
        return groups;
    }

    private BitSet takersOf(final DutyPart part) {
        final BitSet takers = new BitSet(members.size());
        for (int i = 0; i < records.size(); i++) {
            final DutyRecord record = records.get(i);
            takers.set(
                    i,
                    record.offers().getOrDefault(part.duty(), 0) > part.number()
                            && !record.away().contains(part));
        }
        return takers;
    }

    /** Parts that the same members take: what becomes of them concerns no other part. */
    private void divide(final BitSet takers, final List<DutyPart> parts) {
        if (takers.isEmpty()) {
            return;
        }
        final Map<String, Integer> sizes = new HashMap<>();
        parts.forEach(part -> sizes.merge(part.duty(), 1, Integer::sum));
        final Loads loads = new Loads(takers.cardinality(), members.size(), parts.size(), sizes);
        final List<DutyPart> free = new ArrayList<>();
        for (final DutyPart part : parts) {
            final int holder = holderOf(part, takers);
            if (holder >= 0 && loads.hasRoom(holder, part)) {
                loads.add(holder, part);
                proposed.put(part, members.get(holder));
            } else {
                free.add(part);
            }
        }
        for (final DutyPart part : free) {
            final int next = next(part, takers, loads, holderOf(part, takers));
            loads.add(next, part);
            proposed.put(part, members.get(next));
        }
    }

    /** @return who has it, of several by the latest term; -1 for nobody */
    private int holderOf(final DutyPart part, final BitSet takers) {
        int holder = -1;
        long top = 0;
        for (int i = takers.nextSetBit(0); i >= 0; i = takers.nextSetBit(i + 1)) {
            final DutyRecord.Held held = records.get(i).held().get(part);
            if (held != null && held.term() > top) {
                holder = i;
                top = held.term();
            }
        }
        return holder;
    }

    /** Where the shares of several duties together leave nobody room, it stays where it is, or goes to who has the least. */
    private int next(final DutyPart part, final BitSet takers, final Loads loads, final int holder) {
        final long hash = Ballot.digest(part, 0);
        int next = -1;
        int idlest = -1;
        long highest = 0;
        for (int i = takers.nextSetBit(0); i >= 0; i = takers.nextSetBit(i + 1)) {
            final long both = Ballot.mixed(hash ^ hashes[i]);
            if (loads.hasRoom(i, part) && (next < 0 || both > highest)) {
                next = i;
                highest = both;
            }
            idlest = idlest < 0 || loads.all[i] < loads.all[idlest] ? i : idlest;
        }
        if (next >= 0) {
            return next;
        }
        return holder >= 0 && loads.all[holder] < loads.share ? holder : idlest;
    }

    /** What each member has been given, and how much it may be. */
    private static final class Loads {
        private final int takers;
        private final int share;
        private final int[] all;
        private final Map<String, Integer> sizes;
        private final Map<String, int[]> byDuty = new HashMap<>();

        Loads(final int takers, final int members, final int parts, final Map<String, Integer> sizes) {
            this.takers = takers;
            this.share = share(parts);
            this.all = new int[members];
            this.sizes = sizes;
        }

        private int share(final int parts) {
            return (parts + takers - 1) / takers;
        }

        private int[] of(final String duty) {
            return byDuty.computeIfAbsent(duty, any -> new int[all.length]);
        }

        boolean hasRoom(final int member, final DutyPart part) {
            return all[member] < share && of(part.duty())[member] < share(sizes.get(part.duty()));
        }

        void add(final int member, final DutyPart part) {
            all[member]++;
            of(part.duty())[member]++;
        }
    }
}
