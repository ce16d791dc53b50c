package io.gossip.core.antientropy;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Heard;
import io.gossip.core.fixture.Packets;
import io.gossip.core.fixture.Parts;
import io.gossip.core.fixture.RecordingTransport.Sent;
import io.gossip.core.flow.SendLimits;
import io.gossip.core.flow.TrafficClass;
import io.gossip.core.membership.Member;
import io.gossip.core.membership.Reaper;
import io.gossip.spi.Lane;
import io.gossip.store.OwnerDigest;
import io.gossip.store.OwnerStore;
import io.gossip.store.SelfWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AntiEntropyTest {
    private static final StoreKey<byte[]> KEY = StoreKey.bytes("k");

    private static byte[] valueOf(final Exchange.Node node, final NodeId owner, final String key) {
        return node.parts
                .store
                .reader()
                .snapshot(owner)
                .entries()
                .get(key)
                .value()
                .orElseThrow();
    }

    private static List<Heard.Digest> offers(final Exchange exchange) {
        return Packets.all(exchange.log, Heard.Digest.class).stream()
                .filter(Heard.Digest::isOffer)
                .toList();
    }

    /** The owners are held everywhere, and what each wrote is known to one node only. */
    private static List<Parts> spreadOverNodes(final Exchange exchange, final int owners, final int length) {
        final List<Parts> all = new ArrayList<>();
        for (int i = 0; i < owners; i++) {
            final Parts owner = new Parts(100 + i, i);
            owner.store.self().put(KEY, new byte[length]);
            exchange.holdEverywhere(owner.identity.id());
            Exchange.transfer(
                    owner, exchange.nodes.get(i % exchange.nodes.size()), owner.identity.hash(), 100 + length);
            all.add(owner);
        }
        return all;
    }

    @Test
    void shouldSayNothingWhileRootHashesAgree() {
        final Exchange exchange = new Exchange(2, 1);
        exchange.round(0);
        exchange.round(0);
        exchange.log.clear();
        assertTrue(exchange.isEqual());
        for (int i = 0; i < 10; i++) {
            exchange.round(0);
        }
        assertEquals(List.of(), exchange.log);
    }

    @Test
    void shouldBringTwoStoresTogetherInOneRound() {
        final Exchange exchange = new Exchange(2, 1);
        exchange.nodes.get(0).parts.store.self().put(KEY, new byte[] {1});
        exchange.nodes.get(1).parts.store.self().put(KEY, new byte[] {2});
        assertEquals(1, exchange.reconcile(5, 0));
        assertArrayEquals(new byte[] {2}, valueOf(exchange.nodes.get(0), Cluster.id(1), "k"));
        assertArrayEquals(new byte[] {1}, valueOf(exchange.nodes.get(1), Cluster.id(0), "k"));
    }

    /** Alive as it may be, nothing is for strangers. */
    @Test
    void shouldCompareWithAnotherWhenWhoDifferedIsForgotten() {
        final Exchange exchange = new Exchange(3, 1);
        final Exchange.Node node = exchange.nodes.get(0);
        final Member forgotten = node.parts.member(1);
        node.antiEntropy.onRootHash(forgotten, false);
        new Reaper(node.parts.table, node.parts.gone, 1, node.parts.events).forget(forgotten);
        node.antiEntropy.onTick(0);
        assertEquals(
                List.of(Cluster.address(2)),
                node.parts.transport.take().stream().map(Sent::destination).toList());
    }

    @Test
    void shouldSendOnlyWhatIsMissing() {
        final Exchange exchange = new Exchange(2, 1);
        for (int i = 0; i < 20; i++) {
            exchange.nodes.get(0).parts.store.self().put(StoreKey.bytes("k" + i), new byte[40]);
        }
        exchange.reconcile(5, 0);
        exchange.log.clear();
        exchange.nodes.get(0).parts.store.self().put(KEY, new byte[] {1});
        exchange.reconcile(5, 0);
        final List<Heard.Chunk> chunks = Packets.all(exchange.log, Heard.Chunk.class);
        assertEquals(
                Set.of(20L),
                new HashSet<>(chunks.stream().map(Heard.Chunk::from).toList()));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldCoverManyOwnersByRangesOverSeveralPackets(final long seed) {
        final Exchange exchange = new Exchange(3, seed);
        spreadOverNodes(exchange, 300, 20);
        final int rounds = exchange.reconcile(30, 0);
        assertTrue(rounds <= 16, "rounds=" + rounds);
        final Set<Long> begins = new HashSet<>();
        for (final Heard.Digest offer : offers(exchange)) {
            begins.add(offer.rangeFrom());
            assertTrue(
                    offer.prefixes().size() <= 113,
                    "rows of one packet, rows=" + offer.prefixes().size());
            assertTrue(Long.compareUnsigned(offer.rangeFrom(), offer.rangeTo()) <= 0);
            offer.prefixes()
                    .forEach(prefix -> assertTrue(
                            prefix >= offer.rangeFrom() && prefix <= offer.rangeTo(), "row outside of its range"));
        }
        assertTrue(begins.size() >= 3 && begins.contains(0L), "ranges=" + begins);
    }

    @Test
    void shouldLeaveNoGapBetweenRanges() {
        final Exchange exchange = new Exchange(2, 9);
        spreadOverNodes(exchange, 300, 20);
        final Exchange.Node node = exchange.nodes.get(0);
        final DigestOffer offer = new DigestOffer(node.replica(), node.parts.table, node.parts.outbox, owner -> false);
        final Set<Long> covered = new HashSet<>();
        long expectedFrom = 0;
        for (int i = 0; i < 10 && (i == 0 || expectedFrom != 0); i++) {
            final long next = offer.send(node.parts.member(1), expectedFrom, 0xFFFF_FFFFL);
            final Heard.Digest digest = (Heard.Digest)
                    Packets.read(node.parts.transport.take().get(0)).get(0);
            assertEquals(expectedFrom, digest.rangeFrom());
            covered.addAll(digest.prefixes());
            expectedFrom = digest.rangeTo() == 0xFFFF_FFFFL ? 0 : digest.rangeTo() + 1;
            assertEquals(expectedFrom, next);
        }
        assertEquals(0, expectedFrom, "all of the hashes were covered");
        assertEquals(302, covered.size());
    }

    @Test
    void shouldKeepToFourPacketsAndOneMessagePerAnswer() {
        final Exchange exchange = new Exchange(2, 4);
        exchange.reconcile(5, 0);
        exchange.log.clear();
        for (int i = 0; i < 90; i++) {
            final Parts owner = new Parts(100 + i, i);
            owner.store.self().put(KEY, new byte[200]);
            exchange.holdEverywhere(owner.identity.id());
            Exchange.transfer(owner, exchange.nodes.get(0), owner.identity.hash(), 400);
        }
        exchange.round(0);
        final Map<Lane, Integer> packets = new HashMap<>();
        for (final Sent sent : exchange.log) {
            if (!Packets.all(List.of(sent), Heard.Chunk.class).isEmpty()) {
                packets.merge(sent.lane(), 1, Integer::sum);
                assertTrue(sent.lane() == Lane.RELIABLE || sent.bytes().length <= 1_400);
            }
        }
        // Both nodes offered, so what one lacks was answered twice at the most.
        assertTrue(packets.get(Lane.BEST_EFFORT) <= 8, packets.toString());
        assertTrue(packets.get(Lane.RELIABLE) <= 2, packets.toString());
        assertTrue(exchange.isEqual());
    }

    @Test
    void shouldSendValuesLargerThanAPacketOnTheReliableLane() {
        final Exchange exchange = new Exchange(3, 5);
        for (int i = 0; i < 3; i++) {
            exchange.nodes.get(i).parts.store.self().put(StoreKey.bytes("small"), new byte[10]);
            exchange.nodes.get(i).parts.store.self().put(StoreKey.bytes("large"), new byte[60_000]);
            exchange.nodes.get(i).parts.store.self().put(StoreKey.bytes("last"), new byte[10]);
        }
        final int rounds = exchange.reconcile(10, 0);
        assertTrue(rounds <= 4, "rounds=" + rounds);
        assertEquals(60_000, valueOf(exchange.nodes.get(2), Cluster.id(0), "large").length);
        assertTrue(exchange.log.stream().anyMatch(sent -> sent.lane() == Lane.RELIABLE));
    }

    @Test
    void shouldReconcileMoreThanOneMessageCanHoldWithoutWaitingForTicks() {
        final Exchange exchange = new Exchange(2, 6);
        for (int i = 0; i < 30; i++) {
            exchange.nodes.get(0).parts.store.self().put(StoreKey.bytes("k" + i), new byte[60_000]);
        }
        final int rounds = exchange.reconcile(40, 0);
        assertEquals(1, rounds);
        final long sent =
                exchange.log.stream().mapToLong(packet -> packet.bytes().length).sum();
        assertTrue(sent < 1_820_000, "each value is sent once, sent=" + sent);
        assertEquals(60_000, valueOf(exchange.nodes.get(1), Cluster.id(0), "k29").length);
    }

    /** It takes longer than a replica waits before it asks for all at once, which no message can hold. */
    @Test
    void shouldReconcileARecordThatIsLongerThanTheBudgetOfManyRounds() {
        final Exchange exchange = new Exchange(2, 6, new SendLimits(64_000, Exchange.TICK_NS));
        for (int i = 0; i < 50; i++) {
            exchange.nodes.get(0).parts.store.self().put(StoreKey.bytes("k" + i), new byte[60_000]);
        }
        final int rounds = exchange.reconcile(200, 0);
        assertTrue(rounds >= 3_000_000 / 256_000 * 5 - 10, "3 MB at 256 kB a second, rounds=" + rounds);
        assertEquals(60_000, valueOf(exchange.nodes.get(1), Cluster.id(0), "k49").length);
    }

    /** Rule L: in parts it would never be whole, so now and then it comes at once, whatever the budget has left. */
    @Test
    @Tag("long")
    void shouldShowARecordNowAndThenThatChangesFasterThanTheBudgetAllows() {
        final Exchange exchange = new Exchange(2, 7, new SendLimits(64_000, Exchange.TICK_NS));
        final SelfWriter writer = exchange.nodes.get(0).parts.store.self();
        final Set<Long> seen = new TreeSet<>();
        for (int tick = 0; tick < 300; tick++) {
            for (int i = 0; i < 25; i++) {
                writer.put(StoreKey.bytes("k" + (tick * 25 + i) % 50), new byte[4_000]);
            }
            exchange.round(0);
            seen.add(exchange.nodes
                    .get(1)
                    .parts
                    .store
                    .reader()
                    .snapshot(Cluster.id(0))
                    .version());
        }
        assertTrue(seen.size() >= 10, "seen=" + seen);
    }

    /**
     * P29: a hundred owners that write more than the budget can carry, and some that wrote once. Pulls come between the
     * offers, or do not.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("long")
    void shouldGiveEveryOwnerAShareWithinAFewTicksHoweverMuchOthersWrite(final boolean withPulls) {
        final int busy = 100;
        final int quiet = 20;
        final int ticks = 60;
        final Exchange exchange = new Exchange(2, 5, new SendLimits(64_000, Exchange.TICK_NS));
        final List<Parts> owners = new ArrayList<>();
        for (int n = 10; n < 10 + busy + quiet; n++) {
            exchange.holdEverywhere(Cluster.id(n));
            owners.add(new Parts(n, n));
        }
        final Set<Long> reached = new HashSet<>();
        for (int tick = 0; tick < ticks; tick++) {
            for (final Parts owner : owners.subList(tick == 0 ? 0 : quiet, owners.size())) {
                owner.store.self().put(StoreKey.bytes("k" + tick % 8), new byte[1_000]);
                Exchange.transfer(owner, exchange.nodes.get(0), owner.identity.hash(), 16_000);
            }
            if (withPulls) {
                final Exchange.Node asker = exchange.nodes.get(1);
                asker.pulls.want(owners.get(tick % busy).identity.hash(), tick * Exchange.TICK_NS);
                asker.pulls.flush(asker.parts.member(0));
            }
            exchange.round(0);
            for (final Parts owner : owners) {
                final OwnerDigest held = new OwnerDigest();
                if (exchange.nodes.get(1).replica().visible(owner.identity.hash(), held) && held.frontier() > 0) {
                    reached.add(owner.identity.hash());
                }
            }
        }
        assertEquals(busy + quiet, reached.size());
    }

    /** Whoever lacks nearly all, as after a join, has parts of it come from several at once, and each part from one. */
    @Test
    void shouldAskSeveralPeersForDisjointPartsInATick() {
        final Exchange exchange = new Exchange(20, 5);
        for (int i = 0; i < 600; i++) {
            exchange.nodes.get(0).replica().hold(Cluster.id(100 + i));
        }
        final Exchange.Node newcomer = exchange.nodes.get(0);
        newcomer.onTick(newcomer.parts.member(1), false);
        final List<Sent> sent = newcomer.parts.transport.take();
        final List<Heard.Digest> parts = Packets.all(sent, Heard.Digest.class);
        assertEquals(3, parts.size());
        assertEquals(3, sent.stream().map(Sent::destination).distinct().count());
        long begin = 0;
        for (final Heard.Digest part : parts) {
            assertEquals(begin, part.rangeFrom());
            assertTrue(part.rangeTo() > part.rangeFrom());
            begin = part.rangeTo() + 1;
        }
    }

    /** Whoever is met while the budget is spent is compared with in the next round, before anybody else. */
    @Test
    void shouldCompareWithSeveralPeersForFiveTicksAfterACrowd() {
        final Exchange.Node node = new Exchange(6, 1).nodes.get(0);
        node.antiEntropy.onRootHash(node.parts.member(1), false);
        node.antiEntropy.onCrowdTold(0);
        final List<Long> asked = new ArrayList<>();
        for (int tick = 0; tick < 6; tick++) {
            node.parts.outbox.at(tick * 200 * Cluster.MS);
            node.antiEntropy.onTick(tick * 200 * Cluster.MS);
            asked.add(node.parts.transport.take().stream()
                    .map(Sent::destination)
                    .distinct()
                    .count());
        }
        assertEquals(List.of(3L, 3L, 3L, 3L, 3L, 1L), asked);
    }

    @Test
    void shouldCompareWithWhomItMeetsWhenTheBudgetAllowsIt() {
        final Exchange exchange = new Exchange(20, 5, new SendLimits(64_000, Exchange.TICK_NS));
        final Exchange.Node node = exchange.nodes.get(0);
        node.parts.outbox.at(0);
        while (node.parts.outbox.flow().allows(TrafficClass.REPAIR)) {
            node.antiEntropy.meet(node.parts.member(3));
        }
        node.antiEntropy.firstComparison().run(0);
        node.parts.transport.take();
        node.antiEntropy.meet(node.parts.member(7));
        assertEquals(List.of(), node.parts.transport.take());
        node.parts.outbox.at(Exchange.TICK_NS);
        node.antiEntropy.onTick(Exchange.TICK_NS);
        assertEquals(
                List.of(Cluster.address(7)),
                node.parts.transport.take().stream().map(Sent::destination).toList());
    }

    /** Ten members are here and ten far away, and each of the ten does the same. */
    @Test
    void shouldSeldomCompareWithMembersFarAwayUnlessSomethingWasMissing() {
        final Exchange.Node node = new Exchange(20, 5).nodes.get(0);
        final Set<NodeAddress> farAway = new HashSet<>();
        for (int n = 10; n < 20; n++) {
            farAway.add(Cluster.address(n));
            for (int i = 0; i < 3; i++) {
                node.parts.member(n).link().onAnswered(80 * Cluster.MS, i * 200 * Cluster.MS);
            }
        }
        int crossed = 0;
        int all = 0;
        final int ticks = 1_000;
        for (int tick = 1; tick <= ticks; tick++) {
            final List<NodeAddress> compared = compareAfterHearingOf(node, 10 + tick % 10, tick);
            crossed += compared.stream().anyMatch(farAway::contains) ? 1 : 0;
            all += compared.size();
        }
        assertTrue(crossed >= 10 && crossed <= 30, "once in ten seconds, crossed=" + crossed);
        assertTrue(all > 0.95 * ticks && all <= ticks, "all=" + all);
        for (int tick = ticks + 1; tick <= ticks + 10; tick++) {
            node.antiEntropy.onRepaired(tick * Exchange.TICK_NS);
            assertEquals(List.of(Cluster.address(15)), compareAfterHearingOf(node, 15, tick));
        }
    }

    private static List<NodeAddress> compareAfterHearingOf(
            final Exchange.Node node, final int differing, final int tick) {
        node.parts.outbox.at(tick * Exchange.TICK_NS);
        node.antiEntropy.onRootHash(node.parts.member(differing), false);
        node.antiEntropy.onTick(tick * Exchange.TICK_NS);
        return node.parts.transport.take().stream().map(Sent::destination).toList();
    }

    @Test
    void shouldReplaceALifeByItsSuccessorEvenAnEmptyOne() {
        final Exchange exchange = new Exchange(3, 7);
        exchange.nodes.get(0).parts.store.self().put(KEY, new byte[] {1});
        exchange.reconcile(10, 0);
        exchange.nodes.get(0).parts.store.self().remove(KEY);
        exchange.nodes.get(0).parts.store.self().relive(Cluster.life(2_000));
        exchange.reconcile(10, 0);
        for (final Exchange.Node node : exchange.nodes) {
            assertEquals(
                    Cluster.life(2_000),
                    node.parts.store.reader().snapshot(Cluster.id(0)).generation());
            assertEquals(
                    Map.of(), node.parts.store.reader().snapshot(Cluster.id(0)).entries());
        }
    }

    @Test
    void shouldBringBackReplicasFromBehindThePurgeFloor() {
        final Exchange exchange = new Exchange(2, 8);
        final Parts owner = exchange.nodes.get(0).parts;
        for (int i = 0; i < 200; i++) {
            owner.store.self().put(StoreKey.bytes("k" + i), new byte[100]);
        }
        exchange.reconcile(20, 0);
        for (int i = 0; i < 150; i++) {
            owner.store.self().remove(StoreKey.bytes("k" + i));
        }
        owner.store.self().tryPurge(owner.store.self().version());
        final int rounds = exchange.reconcile(20, 0);
        assertTrue(rounds <= 4, "rounds=" + rounds);
        assertEquals(
                owner.store.reader().snapshot(Cluster.id(0)),
                exchange.nodes.get(1).parts.store.reader().snapshot(Cluster.id(0)));
    }

    /** Two ids of one prefix: found by trying, about one pair in 77,000 ids. */
    private static List<NodeId> idsOfOnePrefix(final int pairs) {
        final Map<Long, NodeId> byPrefix = new HashMap<>();
        final List<NodeId> found = new ArrayList<>();
        for (int i = 0; found.size() < 2 * pairs; i++) {
            final NodeId id = NodeId.of("owner-" + i);
            final NodeId other = byPrefix.putIfAbsent(Cluster.HASH.of(id) >>> 32, id);
            if (other != null) {
                found.add(other);
                found.add(id);
            }
        }
        return found;
    }

    @Test
    void shouldTellOwnersApartWhosePrefixesCollide() {
        final Exchange exchange = new Exchange(2, 10);
        final List<NodeId> ids = idsOfOnePrefix(2);
        final List<OwnerStore> stores = new ArrayList<>();
        for (int i = 0; i < ids.size(); i++) {
            exchange.holdEverywhere(ids.get(i));
            stores.add(Colliding.store(ids.get(i), i));
            // One of each pair is known to node 0 only, the other to node 1 only.
            Colliding.transfer(stores.get(i), exchange.nodes.get(i % 2), Cluster.HASH.of(ids.get(i)));
        }
        final int rounds = exchange.reconcile(10, 0);
        assertTrue(rounds <= 3, "rounds=" + rounds);
        final Heard.Digest offer = offers(exchange).get(0);
        assertEquals(4, offer.exactOwners().size(), "both of both pairs go by exact entries");
        for (int i = 0; i < ids.size(); i++) {
            for (final Exchange.Node node : exchange.nodes) {
                assertEquals(
                        stores.get(i).reader().snapshot(ids.get(i)),
                        node.parts.store.reader().snapshot(ids.get(i)));
            }
        }
    }

    /** Whoever does not list an owner has not met that member: it is told of it by who has, and of nobody else. */
    @Test
    void shouldIntroduceMembersThatAPeerDoesNotKnow() {
        final Exchange exchange = new Exchange(2, 5);
        exchange.nodes.get(0).parts.withMembers(60);
        exchange.nodes.get(1).parts.withMembers(20);
        exchange.nodes.get(0).parts.store.self().put(KEY, new byte[1]);
        exchange.round(0);
        final Set<NodeId> told = new HashSet<>();
        Packets.all(exchange.log, Heard.Member.class)
                .forEach(member -> told.add(member.claim().id()));
        assertEquals(40, told.size());
        for (int n = 21; n <= 60; n++) {
            assertTrue(told.contains(Cluster.id(n)), told.toString());
        }
    }

    /** It may have no place for them, and never list them; or it is not itself who asks. */
    @Test
    void shouldIntroduceMembersToOnePeerOnceInAWhile() {
        final Exchange exchange = new Exchange(2, 5);
        exchange.nodes.get(0).parts.withMembers(60);
        int introductions = 0;
        for (int tick = 0; tick < 20; tick++) {
            exchange.nodes.get(0).parts.store.self().put(KEY, new byte[] {(byte) tick});
            exchange.log.clear();
            exchange.round(0);
            introductions += Packets.all(exchange.log, Heard.Member.class).isEmpty() ? 0 : 1;
        }
        assertEquals(4, introductions);
    }

    @Test
    void shouldIntroduceAFewPacketsOfMembersAtATime() {
        final Exchange exchange = new Exchange(2, 5);
        exchange.nodes.get(0).parts.withMembers(1_000);
        exchange.nodes.get(0).parts.store.self().put(KEY, new byte[1]);
        exchange.nodes.get(1).antiEntropy.meet(exchange.nodes.get(1).parts.member(0));
        Packets.deliver(exchange.nodes.get(1).parts.transport.take().get(0), exchange.nodes.get(0));
        final long packets = exchange.nodes.get(0).parts.transport.take().stream()
                .filter(sent -> !Packets.all(List.of(sent), Heard.Member.class).isEmpty())
                .count();
        assertEquals(4, packets);
    }
}
