package io.gossip.core.seal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeAddress;
import io.gossip.NodeCounter;
import io.gossip.core.finding.FindingCode;
import io.gossip.core.fixture.RecordingTransport.Sent;
import io.gossip.core.seal.Wire.End;
import io.gossip.spi.Lane;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The rules of this package, by their letters. */
class SealedTransportTest {
    private static final NodeAddress STRANGER = new NodeAddress("10.0.0.99", 1);

    private final Wire wire = new Wire();
    private final End a = wire.end("10.0.0.1", "1");
    private final End b = wire.end("10.0.0.2", "1");

    /** Both have proven themselves. */
    private void meet() {
        a.send(b, "hello");
        wire.settle();
        b.send(a, "hello");
        wire.settle();
        assertEquals(List.of("hello"), b.take());
        assertEquals(List.of("hello"), a.take());
    }

    private static long count(final End end, final NodeCounter counter) {
        return end.counters.value(counter);
    }

    @ParameterizedTest
    @EnumSource
    void shouldHandOnWhatAPeerSends(final Lane lane) {
        meet();
        a.send(lane, b, "news");
        wire.settle();
        assertEquals(List.of("news"), b.take());
    }

    /** For good: nodes of several releases talk to each other. */
    @Test
    void shouldSealAsEveryReleaseS1() {
        final byte[] packet = invented(new KeyCipher(KeyListTest.key(1)), 0x0123456789ABCDEFL);
        assertEquals(
                "47600101a70e69450c1555e1b567891431f4a5d7791fbf8b6f3577f12a0d70e4cbbce9fd2a6bb30061fdfce6f85f860dabb593ce86f1"
                        + "db8cd9471e0fdf9078da49",
                HexFormat.of().formatHex(packet));
    }

    @Test
    void shouldRefuseAPacketWhateverBitIsTurnedS2() {
        meet();
        a.send(b, "a ping, perhaps");
        final Sent packet = a.below.take().get(0);
        final int bits = packet.bytes().length * Byte.SIZE;
        for (int bit = 0; bit < bits; bit++) {
            final byte[] forged = packet.bytes().clone();
            forged[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
            b.below.arrive(new Sent(packet.lane(), packet.source(), packet.destination(), forged));
            b.poll();
        }
        assertEquals(List.of(), b.take());
        assertEquals(List.of(), b.below.take());
        assertEquals(
                bits,
                count(b, NodeCounter.PACKETS_WRONG_TAG)
                        + count(b, NodeCounter.PACKETS_UNKNOWN_KEY)
                        + count(b, NodeCounter.PACKETS_NOT_SEALED));
        b.below.arrive(packet);
        b.poll();
        assertEquals(List.of("a ping, perhaps"), b.take());
    }

    @Test
    void shouldHandOnEachPacketOnceWhenTheNetworkDoublesAndReordersS5() {
        meet();
        final Random random = new Random(4);
        final List<String> sent = new ArrayList<>();
        final List<Sent> packets = new ArrayList<>();
        for (int i = 0; i < 5_000; i++) {
            sent.add("packet " + i);
            a.send(random.nextInt(10) == 0 ? Lane.RELIABLE : Lane.BEST_EFFORT, b, "packet " + i);
            final Sent packet = a.below.take().get(0);
            packets.add(packet);
            if (random.nextInt(10) < 3) {
                packets.add(Math.max(0, packets.size() - random.nextInt(64) - 1), packet);
            }
        }
        for (int begin = 0; begin + 64 <= packets.size(); begin += 32) {
            Collections.shuffle(packets.subList(begin, begin + 32), random);
        }
        packets.forEach(wire::carry);
        b.poll();
        final List<String> received = new ArrayList<>(b.take());
        Collections.sort(received);
        Collections.sort(sent);
        assertEquals(sent, received);
    }

    @Test
    void shouldDropItsOwnPacketsThatComeBackF1() {
        meet();
        a.send(b, "news");
        final Sent own = a.below.take().get(0);
        a.below.arrive(new Sent(own.lane(), b.address, a.address, own.bytes()));
        wire.settle();
        assertEquals(List.of(), a.take());
        assertEquals(List.of(), b.take());
    }

    /** Lists of seeds are the same on all nodes, and names do not tell whose they are. */
    @Test
    void shouldHearItselfOnceWhereItIsOneOfItsSeeds() {
        a.send(b, "is anybody there");
        final Sent own = a.below.take().get(0);
        for (int i = 0; i < 2; i++) {
            a.below.arrive(new Sent(own.lane(), a.address, a.address, own.bytes()));
            a.poll();
        }
        assertEquals(List.of("is anybody there"), a.take());
    }

    @Test
    void shouldHoldWhatIsNotProvenAndHandItOnAfterTheAnswerF2() {
        a.send(b, "one");
        a.send(b, "two");
        a.below.take().forEach(wire::carry);
        b.poll();
        assertEquals(List.of(), b.take());
        final List<Sent> nonces = b.below.take();
        assertEquals(1, nonces.size(), "one question in 50 ms");
        nonces.forEach(wire::carry);
        wire.settle();
        assertEquals(List.of("one", "two"), b.take());
    }

    @Test
    void shouldNotBelieveTheRecordedPacketsOfWhoIsGoneF3() {
        meet();
        a.send(b, "let me in");
        wire.settle();
        b.take();
        // Nobody is at the address any more, and all that was ever sent comes again: to the same process, and to a new
        // one.
        final List<Sent> recorded = List.copyOf(wire.recorded);
        final End restarted = wire.end("10.0.0.2", "1");
        for (int i = 0; i < 3; i++) {
            for (final Sent packet : recorded) {
                b.below.arrive(packet);
                restarted.below.arrive(packet);
                b.poll();
                restarted.poll();
                wire.pass(Wire.SECOND_NS);
            }
        }
        assertEquals(List.of(), b.take());
        assertEquals(List.of(), restarted.take());
        assertTrue(count(b, NodeCounter.PACKETS_SEEN_BEFORE) > 0);
        assertTrue(count(restarted, NodeCounter.PACKETS_HELD) > 0);
    }

    @Test
    void shouldDropNumbersThatWereSeenOrAreFarBelowTheHighestF4() {
        meet();
        a.send(b, "late");
        final Sent late = a.below.take().get(0);
        for (int i = 0; i < ReplayWindow.SPAN; i++) {
            a.send(b, "news");
        }
        wire.settle();
        b.take();
        wire.carry(late);
        wire.settle();
        assertEquals(List.of(), b.take());
        assertEquals(1, count(b, NodeCounter.PACKETS_SEEN_BEFORE));
    }

    @Test
    void shouldAskAgainAfterAWhileAndNotBelieveWhoDoesNotAnswerF5() {
        meet();
        a.send(b, "recorded");
        final Sent recorded = a.below.take().get(0);
        final long held = count(b, NodeCounter.PACKETS_HELD);
        wire.pass(Wire.SETTINGS.freshNs() + 1);
        b.send(a, "ping");
        wire.settle();
        wire.pass(Wire.SETTINGS.freshNs());
        a.send(b, "still here");
        wire.settle();
        assertEquals(List.of("still here"), b.take());
        assertEquals(held, count(b, NodeCounter.PACKETS_HELD), "it has answered in between");
        // Now it is gone.
        wire.pass(2 * Wire.SETTINGS.freshNs());
        wire.carry(recorded);
        b.poll();
        assertEquals(List.of(), b.take());
        assertEquals(held + 1, count(b, NodeCounter.PACKETS_HELD));
    }

    @ParameterizedTest
    @EnumSource
    void shouldNotTakeWhatIsForAnotherF6(final Lane lane) {
        final End c = wire.end("10.0.0.3", "1");
        wire.meet(a, b, c);
        a.send(lane, c, "for c");
        final Sent packet = a.below.take().get(0);
        Wire.repeat(packet, STRANGER, b);
        wire.carry(packet);
        wire.settle();
        assertEquals(List.of("for c"), c.take());
        assertEquals(List.of(), b.take());
    }

    /** It has no memory of what the one before has heard. */
    @Test
    void shouldNotTakeWhatItsFormerLifeHadF6() {
        wire.meet(a, b);
        for (int i = 0; i < ReplayWindow.SPAN; i++) {
            a.send(b, "news " + i);
        }
        final List<Sent> had = a.below.take();
        final End restarted = wire.end("10.0.0.2", "1");
        a.send(restarted, "lost, as it is for the one before");
        wire.settle();
        a.send(restarted, "heard");
        wire.settle();
        had.forEach(packet -> Wire.repeat(packet, a.address, restarted));
        wire.settle();
        assertEquals(List.of("heard"), restarted.take());
    }

    /** Others know it by the number that it had before. */
    @Test
    void shouldTakeWhatIsForARunThatItHasLeftF6() {
        final Wire net = new Wire(new SealSettings(3_600 * Wire.SECOND_NS, 5 * Wire.SECOND_NS, 1_000, 16_000), 5);
        final End alone = net.end("10.0.0.1", "1");
        final End other = net.end("10.0.0.2", "1");
        net.meet(alone, other);
        for (int i = 0; i < 100; i++) {
            net.pass(6 * Wire.SECOND_NS);
            // It begins anew each time, and nobody hears of that.
            alone.send(other, "lost");
            alone.below.take();
        }
        other.send(alone, "are you there");
        other.below.take().forEach(net::carry);
        alone.poll();
        alone.below.take().forEach(net::carry);
        net.settle();
        assertEquals(List.of("are you there"), alone.take());
    }

    /** They talk by datagrams all the time, and the lane itself has had nothing since. */
    @ParameterizedTest
    @EnumSource
    void shouldTakeNoOldPacketsOfALivingSenderF5(final Lane lane) {
        final End c = wire.end("10.0.0.3", "1");
        wire.meet(a, b, c);
        a.send(lane, c, "old news");
        final Sent old = a.below.take().get(0);
        for (int hour = 0; hour < 24; hour++) {
            wire.pass(Wire.SETTINGS.freshNs());
            for (int i = 0; i < 20; i++) {
                wire.meet(a, b);
            }
        }
        Wire.repeat(old, STRANGER, b);
        wire.settle();
        assertEquals(List.of(), b.take());
    }

    /** What the departed sent to others has numbers that this node has never seen: only asking again and again keeps it out. */
    @Test
    void shouldNeedToAskAgainS4() {
        assertEquals(List.of(), replayed(Wire.SETTINGS));
        final SealSettings asksOnce = new SealSettings(Long.MAX_VALUE / 4, Long.MAX_VALUE / 4, 1_000, 16_000);
        assertEquals(List.of("n 0", "n 1", "n 2"), replayed(asksOnce));
    }

    private static List<String> replayed(final SealSettings settings) {
        // As nodes of the first releases, which do not say for whom a packet is.
        final Wire net = new Wire(settings, 5, SealMutation.ANY_RECEIVER.rules);
        final End gone = net.end("10.0.0.1", "1");
        final End victim = net.end("10.0.0.2", "1");
        final End other = net.end("10.0.0.3", "1");
        gone.send(victim, "hello");
        gone.send(other, "hello");
        net.settle();
        victim.take();
        net.recorded.clear();
        for (int i = 0; i < 3; i++) {
            gone.send(other, "n " + i);
        }
        net.settle();
        net.pass(3 * Wire.SETTINGS.freshNs());
        for (final Sent packet : List.copyOf(net.recorded)) {
            victim.below.arrive(new Sent(packet.lane(), gone.address, victim.address, packet.bytes()));
        }
        victim.poll();
        return victim.take();
    }

    /** Two processes of one memory: the same run, the same numbers, the same generator. */
    @Test
    void shouldHearBothClonesAgainS9() {
        final long silenceNs = 5 * Wire.SECOND_NS;
        final Wire net = new Wire(new SealSettings(3_600 * Wire.SECOND_NS, silenceNs, 1_000, 16_000), 5);
        final End peer = net.end("10.0.0.9", "1");
        final End one = net.clone("10.0.0.1", 77);
        final End two = net.clone("10.0.0.2", 77);
        one.send(peer, "same text");
        two.send(peer, "same text");
        final byte[] first = one.below.take().get(0).bytes();
        final byte[] second = two.below.take().get(0).bytes();
        assertEquals(first.length, second.length);
        one.send(peer, "one");
        net.settle();
        two.send(peer, "two");
        net.settle();
        assertEquals(List.of("one"), peer.take());
        for (int i = 0; i < 2; i++) {
            net.pass(silenceNs + 1);
            peer.send(one, "ping");
            net.settle();
            two.poll();
            two.transport.poll((lane, source, buffer, offset, length) -> {}, 1);
        }
        one.send(peer, "one again");
        two.send(peer, "two again");
        net.settle();
        assertEquals(List.of("one again", "two again"), peer.take());
    }

    @Test
    void shouldCountTheTimeInSuspendF5() {
        meet();
        b.transport.onSuspended(2 * Wire.SETTINGS.freshNs() + 1);
        a.send(b, "news");
        a.below.take().forEach(wire::carry);
        b.poll();
        assertEquals(List.of(), b.take());
    }

    /** A hypervisor has stopped the machine for a day, and none of its clocks shows that but the one on the wall. */
    @Test
    void shouldHaveAllAnswerAnewWhenTheWallClockLeaps() {
        meet();
        a.send(b, "of a node that is gone");
        final Sent recorded = a.below.take().get(0);
        b.transport.onLeap();
        wire.carry(recorded);
        b.poll();
        assertEquals(List.of(), b.take());
        assertEquals(1, b.below.take().size(), "it is asked");
    }

    /** Whoever sends what it has recorded from an address of somebody else's choice is no amplifier. */
    @Test
    void shouldSendLittleToWhoHasNotProvenThatItIsThereS7() {
        for (int i = 0; i < 2_000; i++) {
            final End stranger = wire.end("10.1." + i / 200 + "." + i % 200, "1");
            stranger.send(b, i % 2 == 0 ? "" : "let me in, please");
        }
        long in = 0;
        long out = 0;
        for (final Sent packet : List.copyOf(strangersPackets())) {
            in += packet.bytes().length;
            b.below.arrive(packet);
            b.poll();
            final List<Sent> answers = b.below.take();
            assertTrue(answers.size() <= 1);
            for (final Sent answer : answers) {
                out += answer.bytes().length;
                assertTrue(
                        answer.bytes().length <= 1.4 * packet.bytes().length,
                        () -> answer.bytes().length + " for " + packet.bytes().length);
            }
        }
        assertTrue(in > 2_000 * 60);
        assertTrue(out > 0 && out <= Wire.SETTINGS.handshakeBytesPerSecond() + 89, "out=" + out);
    }

    /**
     * Somebody sends what it has recorded of 300 nodes, without a pause: 1.8 MB a second. From one address it keeps nobody out, from those of
     * two networks nobody who comes from a third.
     */
    @ParameterizedTest
    @CsvSource({"10.2.0.200, 10.2.0.200", "10.1.0., 10.1.1."})
    @Tag("long")
    void shouldLetInNewcomersDuringAFloodF8(final String first, final String second) {
        final List<Sent> recorded = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            final String network = i % 2 == 0 ? first : second;
            wire.end(network.endsWith(".") ? network + i / 2 : network, "1").send(b, "let me in");
            recorded.addAll(strangersPackets());
        }
        int next = 0;
        int tries = 0;
        for (int newcomer = 0; newcomer < 20; newcomer++) {
            final End end = wire.end("10.2.0." + newcomer, "1");
            for (int i = 0; i < 10_000 || b.received.isEmpty(); i++) {
                wire.pass(Wire.SECOND_NS / 20_000);
                b.below.arrive(recorded.get(next++ % recorded.size()));
                if (i % 20_000 == 5_000) {
                    tries++;
                    end.send(b, "newcomer " + newcomer);
                    end.below.take().forEach(wire::carry);
                }
                b.poll();
                for (final Sent packet : b.below.take()) {
                    if (packet.destination().equals(end.address)) {
                        wire.carry(packet);
                        end.poll();
                        end.below.take().forEach(wire::carry);
                    }
                }
            }
            assertEquals(List.of("newcomer " + newcomer), b.take());
        }
        assertTrue(tries <= 22, "tries=" + tries);
        assertTrue(count(b, NodeCounter.PACKETS_WITHHELD) > 100_000);
        assertEquals(FindingCode.NEWCOMERS_WAIT, b.findings.shown().get(0).code());
    }

    private List<Sent> strangersPackets() {
        final List<Sent> packets = new ArrayList<>();
        wire.forEachEnd(end -> packets.addAll(end.below.take()));
        return packets;
    }

    @Test
    @Tag("long")
    void shouldStayWithinItsBoundsWhenRunsAreInventedS6() {
        meet();
        final KeyCipher key = new KeyCipher(KeyListTest.key(1));
        final Random random = new Random(6);
        final int packets = Boolean.getBoolean("long") ? 1_000_000 : 100_000;
        for (int i = 0; i < packets; i++) {
            if (i % 1_000 == 0) {
                a.send(b, "news " + i);
                a.below.take().forEach(wire::carry);
            }
            b.below.arrive(new Sent(Lane.BEST_EFFORT, STRANGER, b.address, invented(key, random.nextLong())));
            if (i % 100 == 99) {
                b.poll();
                b.below.take();
                assertTrue(b.transport.heldBytes() <= PendingPackets.MAX_BYTES);
            }
        }
        assertEquals(
                IntStream.range(0, packets / 1_000)
                        .mapToObj(i -> "news " + 1_000 * i)
                        .toList(),
                b.take());
        assertTrue(b.transport.heldBytes() <= PendingPackets.MAX_SESSIONS * PendingPackets.MAX_PACKETS * 40);
    }

    private static byte[] invented(final KeyCipher key, final long run) {
        return Wire.sealed(key, Lane.BEST_EFFORT, run, 1, "let me in");
    }

    @Test
    void shouldShowNothingOfAPacketS10() {
        meet();
        a.send(b, "the secret of node-7");
        a.send(Lane.RELIABLE, b, "the secret of node-7");
        wire.settle();
        assertEquals(2, b.take().size());
        for (final Sent packet : wire.recorded) {
            assertFalse(new String(packet.bytes(), StandardCharsets.ISO_8859_1).contains("node"));
        }
    }

    @Test
    void shouldNeitherTakeNorAnswerWhatIsNotSealedS10() {
        final byte[] packet = Wire.packet("let me in");
        b.below.arrive(new Sent(Lane.BEST_EFFORT, a.address, b.address, packet));
        b.poll();
        assertEquals(List.of(), b.take());
        assertEquals(List.of(), b.below.take());
        assertEquals(1, count(b, NodeCounter.PACKETS_NOT_SEALED));
        assertEquals(
                "packets from 10.0.0.1:1 are not encrypted, and this node holds " + b.ring,
                b.findings.shown().get(0).fact());
    }

    @Test
    void shouldSayWhoHasAnotherKey() {
        final End other = wire.end("10.0.0.4", "9");
        other.send(b, "let me in");
        wire.settle();
        assertEquals(List.of(), b.take());
        assertEquals(1, count(b, NodeCounter.PACKETS_UNKNOWN_KEY));
        assertEquals(FindingCode.OTHER_KEY, b.findings.shown().get(0).code());
        assertEquals("10.0.0.4:1", b.findings.shown().get(0).subject());
    }

    @Test
    void shouldNotTakeAPacketOfOneLaneOnTheOther() {
        meet();
        a.send(b, "news");
        final Sent packet = a.below.take().get(0);
        b.below.arrive(new Sent(Lane.RELIABLE, packet.source(), packet.destination(), packet.bytes()));
        b.poll();
        assertEquals(List.of(), b.take());
    }

    @Test
    void shouldFillAPacketToItsLastByte() {
        final String text = "x".repeat(a.transport.maxPacketLength() - 24);
        a.send(b, text);
        wire.settle();
        assertEquals(List.of(text), b.take());
        assertTrue(wire.recorded.stream().allMatch(packet -> packet.bytes().length <= a.below.maxPacketLength()));
        assertArrayEquals(new int[] {40}, new int[] {a.transport.envelopeLength()});
    }
}
