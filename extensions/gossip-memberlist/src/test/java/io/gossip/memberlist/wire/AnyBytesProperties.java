package io.gossip.memberlist.wire;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.memberlist.Vector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** No bytes make a decoder throw, loop or take more than its limits. */
class AnyBytesProperties {
    private static final StreamLimits LIMITS = new StreamLimits(1 << 16, 100);

    /** Noise, and recorded messages with a few bytes changed and the end cut off. */
    @Provide
    Arbitrary<byte[]> bytes() {
        final Arbitrary<byte[]> noise = Arbitraries.bytes().array(byte[].class).ofMaxSize(200);
        final Arbitrary<byte[]> known =
                Arbitraries.of(Vector.wire()).map(vector -> vector.bytes().toArray());
        final Arbitrary<byte[]> changed = Combinators.combine(
                        known, Arbitraries.longs(), Arbitraries.integers().between(0, 4))
                .as(AnyBytesProperties::change);
        return Arbitraries.oneOf(noise, changed);
    }

    private static byte[] change(final byte[] bytes, final long seed, final int changes) {
        final Random random = new Random(seed);
        for (int i = 0; i < changes; i++) {
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
        }
        return random.nextBoolean() ? bytes : Arrays.copyOf(bytes, random.nextInt(bytes.length + 1));
    }

    @Property
    void shouldAnswerAnyPacketWithAVerdict(@ForAll("bytes") final byte[] bytes) {
        for (final SwimKeyRing keys :
                List.of(SwimKeyRing.NONE, Vector.named("v0-ack").keys())) {
            final SwimEnvelope envelope = new SwimEnvelope(Bytes.EMPTY, keys, new Random(1));
            final List<SwimMessage> messages = new ArrayList<>();
            final Verdict verdict = new PacketCodec(envelope, true).decode(bytes, bytes.length, messages::add);
            assertTrue(verdict != Verdict.ACCEPTED || !messages.isEmpty());
        }
    }

    @Example
    void shouldNotAcceptAPacketWhosePartsAreCutOff() {
        final byte[] bytes = {MessageCodec.COMPOUND, 2, 0, 9, 0, 35};
        final SwimEnvelope envelope = new SwimEnvelope(Bytes.EMPTY, SwimKeyRing.NONE, new Random(1));
        assertEquals(Verdict.MALFORMED, new PacketCodec(envelope, true).decode(bytes, bytes.length, message -> {}));
    }

    @Property
    void shouldAnswerAnyStreamWithAVerdictAndFindItsEndHoweverItArrives(@ForAll("bytes") final byte[] bytes) {
        final int atOnce = new StreamScanner(LIMITS).scan(bytes, bytes.length);
        final StreamScanner slow = new StreamScanner(LIMITS);
        int found = StreamScanner.INCOMPLETE;
        for (int end = 0; end <= bytes.length && found == StreamScanner.INCOMPLETE; end++) {
            found = slow.scan(bytes, end);
        }
        assertEquals(atOnce, found);
        for (final SwimKeyRing keys :
                List.of(SwimKeyRing.NONE, Vector.named("v0-ack").keys())) {
            final SwimEnvelope envelope = new SwimEnvelope(Bytes.EMPTY, keys, new Random(1));
            final StreamCodec.Reception reception =
                    new StreamCodec(envelope, true, LIMITS).decode(bytes, bytes.length, true);
            assertEquals(reception.verdict() == Verdict.ACCEPTED, reception.message() != null);
        }
    }

    @Property
    void shouldGiveBackWhatWasCompressed(@ForAll("bytes") final byte[] bytes, @ForAll final boolean repeated) {
        final byte[] source = repeated ? repeat(bytes, 100) : bytes;
        final Bytes compressed = Bytes.of(Lzw.compress(source));
        assertArrayEquals(source, Lzw.decompressOrNull(compressed, source.length));
        if (source.length > 0) {
            assertNull(Lzw.decompressOrNull(compressed, source.length - 1));
        }
    }

    private static byte[] repeat(final byte[] bytes, final int times) {
        final byte[] all = new byte[bytes.length * times];
        for (int i = 0; i < all.length; i++) {
            all[i] = (byte) (bytes[i % bytes.length] + i / 1_000);
        }
        return all;
    }

    @Property
    void shouldDecompressNoiseWithinTheLimit(@ForAll("bytes") final byte[] bytes) {
        final byte[] content = Lzw.decompressOrNull(Bytes.of(bytes), 1_000);
        assertTrue(content == null || content.length <= 1_000);
    }
}
