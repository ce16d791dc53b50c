package io.gossip.duties.vote;

import io.gossip.NodeId;
import io.gossip.spi.duty.DutyPart;
import io.gossip.spi.duty.DutyRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Assigns shards to members. The assignment is a function of the records of the members that are up, so members that have the same records
 * agree on it. The assignment grants nothing: the voters' leases decide who may work on a shard.
 *
 * <p>Shards that have the same candidates are divided together by the {@link ShardBalancer}. If one of the candidates is of revision 0, all use
 * that revision's rule instead, or two members could each leave a shard to the other. That rule only caps each load at the average, rounded
 * up: rendezvous hashing with bounded loads (Mirrokni, Thorup and Zadimoghaddam, 2018).
 */
public final class ShardAssignment {
    private final List<NodeId> members;
    private final List<DutyRecord> records = new ArrayList<>();
    private final long[] hashes;
    private final Map<DutyPart, NodeId> assignees = new TreeMap<>();

    private ShardAssignment(final Map<NodeId, DutyRecord> up) {
        members = List.copyOf(up.keySet());
        hashes = new long[members.size()];
        for (int i = 0; i < hashes.length; i++) {
            records.add(up.get(members.get(i)));
            hashes[i] = Ballot.hash(members.get(i).value());
        }
    }

    /**
     * Computes the assignment.
     *
     * @param members the records of the members that are up
     * @return the assignee of each shard that has a candidate
     */
    public static Map<DutyPart, NodeId> of(final Map<NodeId, DutyRecord> members) {
        final ShardAssignment assignment = new ShardAssignment(new TreeMap<>(members));
        assignment.groups().forEach(assignment::divide);
        return assignment.assignees;
    }

    /** Groups the shards by their candidates, each of which is a bit at its index among the members. */
    private Map<BitSet, List<DutyPart>> groups() {
        final Map<String, Integer> counts = new TreeMap<>();
        for (final DutyRecord record : records) {
            record.offers().forEach((duty, parts) -> counts.merge(duty, parts, Math::max));
        }
        final Map<BitSet, List<DutyPart>> groups = new HashMap<>();
        counts.forEach((duty, count) -> {
            for (int number = 0; number < count; number++) {
                final DutyPart part = new DutyPart(duty, number);
                groups.computeIfAbsent(candidatesOf(part), any -> new ArrayList<>())
                        .add(part);
            }
        });
        return groups;
    }

    private BitSet candidatesOf(final DutyPart part) {
        final BitSet candidates = new BitSet(members.size());
        for (int i = 0; i < records.size(); i++) {
            candidates.set(i, isCandidate(records.get(i), part));
        }
        return candidates;
    }

    static boolean isCandidate(final DutyRecord record, final DutyPart part) {
        return record.offers().getOrDefault(part.duty(), 0) > part.number()
                && !record.away().contains(part);
    }

    /** Divides the shards that have the same candidates, independently of all others. */
    private void divide(final BitSet candidates, final List<DutyPart> parts) {
        if (candidates.isEmpty()) {
            return;
        }
        if (candidates.stream().anyMatch(index -> records.get(index).revision() == 0)) {
            divideAsRevision0(candidates, parts);
            return;
        }
        final int[] indexes = candidates.stream().toArray();
        new ShardBalancer(
                        candidates.stream().mapToLong(index -> hashes[index]).toArray(),
                        part -> Math.max(-1, Arrays.binarySearch(indexes, holderOf(part, candidates))))
                .assign(parts, (part, candidate) -> assignees.put(part, members.get(indexes[candidate])));
    }

    private void divideAsRevision0(final BitSet candidates, final List<DutyPart> parts) {
        final Map<String, Integer> sizes = new HashMap<>();
        parts.forEach(part -> sizes.merge(part.duty(), 1, Integer::sum));
        final Loads loads = new Loads(candidates.cardinality(), members.size(), parts.size(), sizes);
        final List<DutyPart> free = new ArrayList<>();
        for (final DutyPart part : parts) {
            final int holder = holderOf(part, candidates);
            if (holder >= 0 && loads.hasRoom(holder, part)) {
                loads.add(holder, part);
                assignees.put(part, members.get(holder));
            } else {
                free.add(part);
            }
        }
        for (final DutyPart part : free) {
            final int next = next(part, candidates, loads, holderOf(part, candidates));
            loads.add(next, part);
            assignees.put(part, members.get(next));
        }
    }

    /** Returns the candidate that lists the shard with the highest token, or -1. */
    private int holderOf(final DutyPart part, final BitSet candidates) {
        int holder = -1;
        long highestToken = 0;
        for (int i = candidates.nextSetBit(0); i >= 0; i = candidates.nextSetBit(i + 1)) {
            final DutyRecord.Held held = records.get(i).held().get(part);
            if (held != null && held.term() > highestToken) {
                holder = i;
                highestToken = held.term();
            }
        }
        return holder;
    }

    /** If no candidate has room within both caps, the shard stays with its holder or goes to the least loaded candidate. */
    private int next(final DutyPart part, final BitSet candidates, final Loads loads, final int holder) {
        final long hash = Ballot.digest(part, 0);
        int next = -1;
        int idlest = -1;
        long highest = 0;
        for (int i = candidates.nextSetBit(0); i >= 0; i = candidates.nextSetBit(i + 1)) {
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

    /** The load of each member, and its cap. */
    private static final class Loads {
        private final int candidates;
        private final int share;
        private final int[] all;
        private final Map<String, Integer> sizes;
        private final Map<String, int[]> byDuty = new HashMap<>();

        Loads(final int candidates, final int members, final int parts, final Map<String, Integer> sizes) {
            this.candidates = candidates;
            this.share = share(parts);
            this.all = new int[members];
            this.sizes = sizes;
        }

        private int share(final int parts) {
            return (parts + candidates - 1) / candidates;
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
