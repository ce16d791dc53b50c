package io.gossip.core.spread;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.gossip.NodeId;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Parts;
import io.gossip.core.membership.Member;
import io.gossip.core.wire.MemberClaim;
import io.gossip.core.wire.MemberState;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BroadcastTreeTest {
    private static final int WAYS = 8;

    private record Range(long from, long to) {
        boolean contains(final long hash) {
            return Long.compareUnsigned(hash, from) >= 0 && Long.compareUnsigned(hash, to) <= 0;
        }
    }

    private static List<Range> cut(final BroadcastTree ring, final long from, final long to, final int fanOut) {
        final int count = ring.cut(from, to, fanOut);
        final List<Range> ranges = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            ranges.add(new Range(ring.part(i).from, ring.part(i).to));
        }
        return ranges;
    }

    /** Whatever the range and however many parts: each known member in it is in exactly one, and this node in none. */
    @Test
    void shouldPutEveryMemberOfARangeIntoOnePartAndItselfIntoNone() {
        final Random random = new Random(5);
        for (int members = 1; members < 60; members++) {
            final Parts parts = new Parts(members / 2, members).withMembers(members);
            final BroadcastTree ring = new BroadcastTree(parts.table, parts.identity.hash(), false, random, WAYS);
            for (int i = 0; i < 50; i++) {
                // Ends that are hashes of members, or this node's, belong to the range.
                final long one = i == 0 ? 0 : i % 3 == 0 ? parts.identity.hash() : random.nextLong();
                final long other = i == 0
                        ? -1
                        : i % 2 == 0 ? parts.table.peers().get(i % members).hash() : random.nextLong();
                final Range whole =
                        Long.compareUnsigned(one, other) <= 0 ? new Range(one, other) : new Range(other, one);
                final int fanOut = 1 + random.nextInt(WAYS);
                final List<Range> ranges = cut(ring, whole.from(), whole.to(), fanOut);

                assertTrue(ranges.size() <= fanOut + 1);
                assertTrue(ranges.stream().noneMatch(range -> range.contains(parts.identity.hash())));
                for (final Member member : parts.table.peers()) {
                    assertEquals(
                            whole.contains(member.hash()) ? 1 : 0,
                            ranges.stream()
                                    .filter(range -> range.contains(member.hash()))
                                    .count());
                }
            }
        }
    }

    /** Sorting the members again would allocate a buffer for half of them. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldFollowAChangeOfMembersWithoutGarbage(final boolean isByZone) {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final Parts parts = new Parts().withMembers(500);
        final BroadcastTree tree = new BroadcastTree(parts.table, parts.identity.hash(), isByZone, parts.random, WAYS);
        long fewest = Long.MAX_VALUE;
        for (int n = 1; n <= 10; n++) {
            parts.kill(n, parts.member(n).incarnation(), 0);
            final long before = threads.getCurrentThreadAllocatedBytes();
            final int count = tree.count(0, -1);
            fewest = Math.min(fewest, threads.getCurrentThreadAllocatedBytes() - before);
            assertEquals(500 - n, count);
        }
        assertEquals(0, fewest);
    }

    private static List<Member> inTurn(final Parts parts) {
        final BroadcastTree ring = new BroadcastTree(parts.table, parts.identity.hash(), false, new Random(5), WAYS);
        return Stream.iterate(ring.drawIn(0, -1, null), last -> ring.nextIn(0, -1, last))
                .limit(parts.table.peers().size())
                .toList();
    }

    /** Also where none is well: members that only the reliable lane reaches are alive. */
    @Test
    void shouldComeToEachMemberOnceInTurn() {
        for (int members = 1; members < 60; members++) {
            final Parts parts = new Parts(0, members).withMembers(members);
            assertEquals(members, Set.copyOf(inTurn(parts)).size());
            parts.table
                    .peers()
                    .forEach(member ->
                            IntStream.range(0, 10).forEach(i -> member.link().onSilent(0)));
            assertTrue(parts.table.peers().get(0).link().isSilent());
            assertEquals(members, Set.copyOf(inTurn(parts)).size());
        }
    }

    /** The members of a zone are neighbours, and may all be gone. */
    @Test
    void shouldLeaveAThirdOfARangeWithEachTurn() {
        final List<Member> tried = inTurn(new Parts(0, 1).withMembers(60));
        final List<Member> inOrder = tried.stream()
                .sorted(Comparator.comparing(Member::hash, Long::compareUnsigned))
                .toList();
        for (int i = 1; i < tried.size(); i++) {
            assertTrue(Math.abs(inOrder.indexOf(tried.get(i)) - inOrder.indexOf(tried.get(i - 1))) >= 20);
        }
    }

    /** The ends of all hashes, the neighbours of this node, and hashes that differ in their last bits only. */
    @Test
    void shouldPutMembersAtTheEdgesIntoOnePart() {
        final long prefix = 0x1234_5678_0000_0000L;
        for (final long own : new long[] {0, 1, prefix + 5, Long.MAX_VALUE, Long.MIN_VALUE, -2, -1}) {
            final long[] hashes = LongStream.concat(
                            LongStream.of(0, -1, own - 1, own + 1), LongStream.rangeClosed(prefix, prefix + 9))
                    .filter(hash -> hash != own)
                    .distinct()
                    .toArray();
            final Parts parts = new Parts();
            for (int n = 0; n < hashes.length; n++) {
                parts.membership.apply(memberAt(n + 1, hashes[n]), true, 0);
            }
            final BroadcastTree ring = new BroadcastTree(parts.table, own, false, new Random(1), WAYS);
            assertEquals(hashes.length, ring.count(0, -1));
            for (int fanOut = 1; fanOut <= WAYS; fanOut++) {
                for (final long from : hashes) {
                    assertEachInOnePart(ring, new Range(from, -1), own, hashes, fanOut);
                    assertEachInOnePart(ring, new Range(0, from), own, hashes, fanOut);
                }
            }
        }
    }

    private static MemberClaim memberAt(final int n, final long hash) {
        return new MemberClaim(
                MemberState.ALIVE,
                Cluster.id(n),
                hash,
                Cluster.address(n),
                Cluster.inc(Cluster.FIRST_COUNTER, 0),
                0,
                false);
    }

    private static void assertEachInOnePart(
            final BroadcastTree ring, final Range whole, final long own, final long[] hashes, final int fanOut) {
        final List<Range> ranges = cut(ring, whole.from(), whole.to(), fanOut);
        assertTrue(ranges.stream().noneMatch(range -> range.contains(own)), () -> "own=" + own + " " + ranges);
        for (final long hash : hashes) {
            assertEquals(
                    whole.contains(hash) ? 1 : 0,
                    ranges.stream().filter(range -> range.contains(hash)).count(),
                    () -> "hash=" + hash + " own=" + own + " whole=" + whole + " " + ranges);
        }
    }

    @Test
    void shouldMakePartsOfEqualSize() {
        final Parts parts = new Parts().withMembers(80);
        final BroadcastTree ring = new BroadcastTree(parts.table, parts.identity.hash(), false, new Random(1), WAYS);
        final int count = ring.cut(0, -1, WAYS);
        final List<Integer> sizes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            sizes.add(ring.part(i).count);
        }
        assertEquals(80, sizes.stream().mapToInt(size -> size).sum());
        assertTrue(sizes.stream().max(Comparator.naturalOrder()).orElseThrow() <= 20, sizes::toString);
    }

    /** This node is in a zone of its own kind: its id tells none. */
    private static Parts withZones(final int zones) {
        final Parts parts = new Parts().withMembers(9);
        for (int i = 0; i < 10 * zones; i++) {
            final NodeId id = NodeId.of("zone-" + i % zones + "/node-" + i);
            final MemberClaim claim = Cluster.alive(i);
            parts.membership.apply(
                    new MemberClaim(
                            claim.state(), id, Cluster.HASH.of(id), claim.address(), claim.incarnation(), 0, false),
                    true,
                    0);
        }
        assertTrue(parts.table.isZoned());
        return parts;
    }

    private static long members(final Parts parts, final Range range, final String zone) {
        return parts.table.peers().stream()
                .filter(member -> member.id().value().startsWith(zone))
                .filter(member -> range.contains(parts.table.placeOf(member)))
                .count();
    }

    @Test
    void shouldMakeOnePartOfEachOtherZone() {
        for (int zones = 1; zones <= 7; zones++) {
            final Parts parts = withZones(zones);
            final BroadcastTree ring = new BroadcastTree(parts.table, parts.identity.hash(), true, new Random(1), WAYS);
            final List<Range> ranges = cut(ring, 0, -1, WAYS);
            assertEquals(
                    9,
                    ranges.stream()
                            .mapToLong(range -> members(parts, range, "node-"))
                            .sum());
            for (int zone = 0; zone < zones; zone++) {
                final String name = "zone-" + zone + "/";
                assertEquals(
                        List.of(10L),
                        ranges.stream()
                                .map(range -> members(parts, range, name))
                                .filter(count -> count > 0)
                                .toList());
            }
        }
    }

    /** With many zones, and in any part of the order. */
    @Test
    void shouldPutEveryMemberOfEachZoneIntoOnePart() {
        final Random random = new Random(3);
        for (int zones = 1; zones <= 12; zones++) {
            final Parts parts = withZones(zones);
            final BroadcastTree ring = new BroadcastTree(parts.table, parts.identity.hash(), true, random, WAYS);
            for (int i = 0; i < 50; i++) {
                final long one = i == 0 ? 0 : random.nextLong();
                final long other = i == 0 ? -1 : random.nextLong();
                final Range whole =
                        Long.compareUnsigned(one, other) <= 0 ? new Range(one, other) : new Range(other, one);
                final List<Range> ranges = cut(ring, whole.from(), whole.to(), 1 + random.nextInt(WAYS));
                assertTrue(ranges.stream().noneMatch(range -> range.contains(parts.table.ownPlace())));
                for (final Member member : parts.table.peers()) {
                    final long place = parts.table.placeOf(member);
                    assertEquals(
                            whole.contains(place) ? 1 : 0,
                            ranges.stream()
                                    .filter(range -> range.contains(place))
                                    .count());
                }
            }
        }
    }

    @Test
    void shouldFollowWhoComesAndGoes() {
        final Parts parts = new Parts().withMembers(2);
        final BroadcastTree ring = new BroadcastTree(parts.table, parts.identity.hash(), false, new Random(1), WAYS);
        assertEquals(2, ring.count(0, -1));
        parts.kill(1, parts.member(1).incarnation(), 0);
        assertEquals(1, ring.count(0, -1));
        assertEquals(parts.member(2), ring.drawIn(0, -1, null));
        parts.kill(2, parts.member(2).incarnation(), 0);
        assertTrue(ring.isEmpty());
        assertEquals(0, ring.cut(0, -1, WAYS));
        assertNull(ring.drawIn(0, -1, null));
    }
}
