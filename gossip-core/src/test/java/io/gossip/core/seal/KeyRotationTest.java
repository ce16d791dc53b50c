package io.gossip.core.seal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.KeyUse;
import io.gossip.NodeAddress;
import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.core.fixture.RecordingTransport.Sent;
import io.gossip.core.seal.Wire.End;
import io.gossip.spi.Lane;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What becomes of packets while the keys of two nodes change: the rules K2 to K7 of this package. */
class KeyRotationTest {
    private final Wire wire = new Wire();

    /** Both say something to each other, and are heard. */
    private void assertHeard(final End a, final End b) {
        a.send(b, "from a");
        wire.settle();
        b.send(a, "from b");
        wire.settle();
        assertEquals(List.of("from a"), b.take());
        assertEquals(List.of("from b"), a.take());
    }

    /** @return id of the key that the last packet between the two was under */
    private String lastKey() {
        return keyOf(wire.recorded.get(wire.recorded.size() - 1));
    }

    private static String keyOf(final Sent packet) {
        return KeyId.text(Wire.keyOf(packet));
    }

    private static String id(final int key) {
        return KeyListTest.key(key).toString();
    }

    @Test
    void shouldUseTheNewestKeyThatBothHaveK2() {
        final End a = wire.end("a", "3 2 1");
        final End b = wire.end("b", "2 1");
        assertHeard(a, b);
        assertHeard(a, b);
        assertEquals(id(2), lastKey());
    }

    @Test
    void shouldBeHeardByWhomNothingIsKnownOfK3() {
        final End a = wire.end("a", "2 1");
        final End b = wire.end("b", "1");
        final End c = wire.end("c", "2");
        assertHeard(a, b);
        // What is sent under the oldest key is lost; the question beside it is not.
        a.send(c, "lost");
        wire.settle();
        assertHeard(a, c);
        assertEquals(id(2), lastKey());
    }

    @Test
    void shouldAskWhomNothingIsKnownOfLessAndLessOftenK3() {
        final End a = wire.end("a", "3 2 1");
        final End silent = wire.end("b", "1");
        final long beginNs = wire.nowNs;
        final List<String> asked = new ArrayList<>();
        for (int i = 0; i < 2_000; i++) {
            a.send(silent, "ping");
            for (final Sent packet : a.below.take()) {
                if (!keyOf(packet).equals(id(1))) {
                    asked.add((wire.nowNs - beginNs) / 1e9 + " s " + keyOf(packet));
                }
            }
            wire.pass(Wire.SECOND_NS / 10);
        }
        assertEquals(
                Stream.of(0, 1, 3, 7, 15, 31, 63, 123, 183)
                        .flatMap(at -> Stream.of(at + ".0 s " + id(3), at + ".0 s " + id(2)))
                        .toList(),
                asked);
    }

    @Test
    void shouldRotateInOneStepWhateverTheOrderK4() {
        final End a = wire.end("a", "1");
        final End b = wire.end("b", "1");
        assertHeard(a, b);
        a.nextKeys = Wire.keys("2");
        wire.pass(Wire.GRACE_NS / 2);
        assertHeard(a, b);
        assertEquals(id(1), lastKey());
        b.nextKeys = Wire.keys("2");
        assertHeard(a, b);
        assertHeard(a, b);
        assertEquals(id(2), lastKey());
        wire.pass(2 * Wire.GRACE_NS);
        assertHeard(a, b);
        assertEquals(
                0,
                a.counters.value(NodeCounter.PACKETS_UNKNOWN_KEY) + b.counters.value(NodeCounter.PACKETS_UNKNOWN_KEY));
    }

    @Test
    void shouldEndAKeyThatIsNotListedAnyMoreAfterItsGraceK4() {
        final End a = wire.end("a", "1");
        final End b = wire.end("b", "1");
        assertHeard(a, b);
        b.nextKeys = Wire.keys("2");
        assertHeard(a, b);
        wire.pass(Wire.GRACE_NS);
        a.send(b, "too late");
        wire.settle();
        assertEquals(List.of(), b.take());
        assertEquals(1, b.counters.value(NodeCounter.PACKETS_UNKNOWN_KEY));
    }

    @Test
    void shouldEndARevokedKeyAtOnceK5() {
        final End a = wire.end("a", "1");
        final End b = wire.end("b", "1");
        assertHeard(a, b);
        b.nextKeys = Wire.keys("2 -1");
        a.send(b, "stolen");
        wire.settle();
        assertEquals(List.of(), b.take());
    }

    /** Somebody had the key, and has written in the name of a member that the node has not met. */
    @Test
    void shouldForgetWhatWaitsUnderARevokedKeyK5() {
        final End a = wire.end("a", "1");
        final End b = wire.end("b", "1");
        final End c = wire.end("c", "1");
        wire.meet(a, c);
        a.send(c, "news");
        final KeyCipher stolen = new KeyCipher(KeyListTest.key(1));
        final long run = Wire.opened(a.below.take().get(0), stolen).sessionId;
        for (int number = 20; number < 20 + PendingPackets.MAX_PACKETS; number++) {
            final byte[] forged = Wire.sealed(stolen, Lane.BEST_EFFORT, run, number, "forged");
            b.below.arrive(new Sent(Lane.BEST_EFFORT, c.address, b.address, forged));
        }
        b.poll();
        assertTrue(b.transport.heldBytes() > 0);
        wire.forEachEnd(end -> end.nextKeys = Wire.keys("2 -1"));
        wire.pass(Wire.SECOND_NS);
        a.send(b, "genuine");
        wire.settle();
        assertEquals(List.of("genuine"), b.take());
    }

    /** The highest number there is, in the name of a member: nothing that it sends can be above. */
    @ParameterizedTest
    @EnumSource
    void shouldForgetTheNumbersThatCameUnderARevokedKeyK5(final Lane lane) {
        final End a = wire.end("a", "1");
        final End b = wire.end("b", "1");
        final KeyCipher stolen = new KeyCipher(KeyListTest.key(1));
        assertHeard(a, b);
        a.send(b, "news");
        final Envelope forged = new Envelope();
        forged.begin(Wire.opened(a.below.take().get(0), stolen).sessionId, (1L << 60) - 1);
        // Its last answer, as well.
        wire.pass(Wire.SETTINGS.freshNs() + Wire.SECOND_NS);
        b.send(a, "news");
        forged.addResponse(Wire.opened(b.below.take().get(0), stolen).challenge());
        b.below.arrive(new Sent(lane, a.address, b.address, Wire.sealed(stolen, lane, forged, "forged")));
        wire.settle();
        assertEquals(List.of("forged"), b.take());
        wire.forEachEnd(end -> end.nextKeys = Wire.keys("2 -1"));
        for (int i = 0; i < 3; i++) {
            a.send(lane, b, "genuine " + i);
            wire.settle();
            assertEquals(List.of("genuine " + i), b.take());
        }
    }

    @Test
    void shouldNotTakeANewKeyForOneThatHasTheSameId() {
        final End a = wire.end("a", "" + KeyListTest.ONE_ID[0]);
        final End b = wire.end("b", "" + KeyListTest.ONE_ID[1]);
        a.nextKeys = Wire.keys("" + KeyListTest.ONE_ID[1]);
        assertHeard(a, b);
    }

    @Test
    void shouldEndPlainAtOnceK5() {
        final End a = wire.end("a", "1 plain");
        final End old = wire.end("old", "plain");
        assertHeard(a, old);
        a.nextKeys = KeySet.of(KeyList.parse(KeyListTest.key(1).text() + "\nrevoked plain"), KeyCipher::new);
        old.send(a, "let me in");
        wire.settle();
        assertEquals(List.of(), a.take());
        assertEquals(1, a.counters.value(NodeCounter.PACKETS_NOT_SEALED));
    }

    /** Somebody copies a packet, and sends it from another address. */
    @Test
    void shouldNotTalkInTheClearAfterACopiedPacketWhereBothHaveAKeyK6() {
        final End a = wire.end("a", "1 plain");
        final End b = wire.end("b", "1 plain");
        final End c = wire.end("c", "1 plain");
        wire.meet(a, b, c);
        wire.meet(a, b, c);
        a.send(c, "news");
        Wire.repeat(a.below.take().get(0), new NodeAddress("10.9.9.9", 9), b);
        wire.settle();
        b.take();
        assertHeard(a, b);
        assertEquals(id(1), lastKey());
    }

    @Test
    void shouldReachANodeWithoutKeysAfterACopiedPacketFromItsAddressK6() {
        final End a = wire.end("a", "1 plain");
        final End b = wire.end("b", "1 plain");
        final End old = wire.end("old", "plain");
        wire.meet(a, b, old);
        a.send(b, "news");
        Wire.repeat(a.below.take().get(0), old.address, b);
        wire.settle();
        b.take();
        assertHeard(b, old);
    }

    @Test
    void shouldTalkToNodesWithoutKeysWhilePlainIsListedK6() {
        final End a = wire.end("a", "1 plain");
        final End old = wire.end("old", "plain");
        final End b = wire.end("b", "1 plain");
        assertHeard(a, old);
        assertEquals(KeyId.PLAIN_NAME, lastKey());
        assertHeard(a, b);
        assertHeard(a, b);
        assertEquals(id(1), lastKey());
    }

    @Test
    void shouldRefusePlainPacketsWhenPlainIsOverK7() {
        final End a = wire.end("a", "1 plain");
        final End old = wire.end("old", "plain");
        assertHeard(a, old);
        a.nextKeys = Wire.keys("1");
        assertHeard(a, old);
        wire.pass(Wire.GRACE_NS);
        old.send(a, "let me in");
        wire.settle();
        assertEquals(List.of(), a.take());
        assertEquals(1, a.counters.value(NodeCounter.PACKETS_NOT_SEALED));
    }

    @Test
    void shouldGoBackToTheOldestKeyWhereNobodyAnswers() {
        final End a = wire.end("a", "2 1");
        final End b = wire.end("b", "2 1");
        assertHeard(a, b);
        assertHeard(a, b);
        // It comes back with its old file.
        final End older = wire.end("b", "1");
        a.send(older, "lost");
        wire.settle();
        a.transport.onSilence(older.address);
        assertHeard(a, older);
    }

    @Test
    void shouldTellWhoNeedsAKeyStill() {
        final End a = wire.end("a", "2 1 plain");
        final End b = wire.end("b", "1 plain");
        final End old = wire.end("old", "plain");
        assertHeard(a, b);
        assertHeard(a, b);
        assertHeard(a, old);
        final NodeId self = NodeId.of("a");
        final List<KeyUse> uses =
                a.transport.keyUses(self, Map.of(NodeId.of("b"), b.address, NodeId.of("old"), old.address));
        assertEquals(
                List.of(id(2), id(1), "plain"), uses.stream().map(KeyUse::id).toList());
        assertEquals(
                List.of(Set.of(self), Set.of(NodeId.of("b")), Set.of(NodeId.of("old"))),
                uses.stream().map(KeyUse::users).toList());
        assertEquals(Set.of(self, NodeId.of("b")), uses.get(1).holders());
        assertEquals(Optional.empty(), uses.get(0).idle());
        assertTrue(uses.get(1).idle().isPresent());
        a.nextKeys = Wire.keys("2 1");
        wire.settle();
        a.send(b, "news");
        wire.settle();
        b.send(a, "news");
        wire.settle();
        assertTrue(a.transport.keyUses(self, Map.of()).get(2).endsIn().isPresent());
    }
}
