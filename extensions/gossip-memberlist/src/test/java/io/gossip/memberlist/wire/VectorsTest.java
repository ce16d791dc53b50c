package io.gossip.memberlist.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.memberlist.Vector;
import io.gossip.memberlist.wire.SwimMessage.Ack;
import io.gossip.memberlist.wire.SwimMessage.Alive;
import io.gossip.memberlist.wire.SwimMessage.Dead;
import io.gossip.memberlist.wire.SwimMessage.IndirectPing;
import io.gossip.memberlist.wire.SwimMessage.Nack;
import io.gossip.memberlist.wire.SwimMessage.Ping;
import io.gossip.memberlist.wire.SwimMessage.PushPull;
import io.gossip.memberlist.wire.SwimMessage.Suspect;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What processes in Go have sent: read as they meant it, and written again as they wrote it. */
class VectorsTest {
    private static final StreamLimits LIMITS = new StreamLimits(1 << 16, 100);
    private static final int PORT = 27_946;

    private static SwimEndpoint go(final int number) {
        return new SwimEndpoint(Bytes.of(new byte[] {127, 0, 77, (byte) number}), PORT);
    }

    private static List<SwimMessage> read(final Vector vector) {
        final List<SwimMessage> messages = new ArrayList<>();
        final SwimEnvelope envelope = new SwimEnvelope(vector.label(), vector.keys(), new Random(1));
        final Bytes bytes = vector.bytes();
        if (vector.isStream()) {
            assertEquals(bytes.length(), new StreamScanner(LIMITS).scan(bytes.array(), bytes.length()));
            final StreamCodec.Reception reception =
                    new StreamCodec(envelope, true, LIMITS).decode(bytes.array(), bytes.length(), vector.isDialled());
            assertEquals(Verdict.ACCEPTED, reception.verdict());
            messages.add(reception.message());
        } else {
            final PacketCodec codec = new PacketCodec(envelope, true);
            assertEquals(Verdict.ACCEPTED, codec.decode(bytes.array(), bytes.length(), messages::add));
        }
        return messages;
    }

    private static void assertSays(final String vector, final SwimMessage... expected) {
        assertEquals(List.of(expected), read(Vector.named(vector)));
    }

    @Test
    void shouldReadPings() {
        assertSays("ping", new Ping(1, "go-1", go(2), "go-2"));
        assertSays("ping-2016", new Ping(2, "n2v2", SwimEndpoint.NONE, ""));
        assertSays("indirect-ping", new IndirectPing(90, "go-3", go(3), true, go(1), "go-1"));
        assertEquals(Ping.class, read(Vector.named("ping-stream")).get(0).getClass());
        assertEquals(Ping.class, read(Vector.named("ping-key32")).get(0).getClass());
    }

    @Test
    void shouldReadAnswers() {
        assertSays("ack", new Ack(1, Bytes.EMPTY));
        assertSays("label", new Ack(1, Bytes.EMPTY));
        assertSays("nack", new Nack(23));
        assertEquals(
                130,
                ((Ack) read(Vector.named("ack-coordinate")).get(0)).payload().length());
        assertEquals(Ack.class, read(Vector.named("compress")).get(0).getClass());
        assertEquals(Ack.class, read(Vector.named("v0-ack")).get(0).getClass());
        assertEquals(Ack.class, read(Vector.named("label-v1")).get(0).getClass());
    }

    @Test
    void shouldReadClaims() {
        final Bytes meta = Vector.named("alive").bytes();
        assertSays("suspect", new Suspect(1, "go-3", "go-2"));
        assertSays("dead", new Dead(1, "go-3", "go-1"));
        assertSays("left", new Dead(2, "jvm-1", "jvm-1"));
        assertSays("crc", new Dead(1, "go-3", "go-1"));
        assertSays("compound", new Nack(94), new Suspect(1, "go-3", "go-2"));
        final Alive alive = (Alive) read(Vector.named("alive")).get(0);
        assertEquals(new Alive(1, "go-3", go(3), alive.meta(), versions(1, 5, 2, 2, 5, 5)), alive);
        assertEquals(17, alive.meta().length());
        assertTrue(meta.toString().contains(alive.meta().toString()));
    }

    private static Bytes versions(final int... numbers) {
        final byte[] bytes = new byte[numbers.length];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) numbers[i];
        }
        return Bytes.of(bytes);
    }

    @Test
    void shouldReadStateExchanges() {
        final SwimMemberState alone = new SwimMemberState(
                "g1",
                new SwimEndpoint(Bytes.of(new byte[] {127, 0, 77, 61}), 28_101),
                Bytes.EMPTY,
                1,
                SwimMemberState.ALIVE,
                versions(1, 5, 2, 0, 0, 0));
        assertSays("push-pull-raw", new PushPull(true, List.of(alone), Bytes.EMPTY));
        for (final String name :
                List.of("push-pull", "push-pull-label", "push-pull-serf", "v0-push-pull", "answer-label-v1")) {
            final PushPull state = (PushPull) read(Vector.named(name)).get(0);
            assertTrue(!state.members().isEmpty(), name);
            assertEquals(name.equals("push-pull-serf"), !state.userState().isEmpty(), name);
        }
    }

    @ParameterizedTest
    @MethodSource("io.gossip.memberlist.Vector#wire")
    void shouldWriteTheSameBytesAgain(final Vector vector) {
        final Bytes label = vector.label();
        final boolean labelled = !label.isEmpty() && vector.isDialled();
        final Bytes sealed = Bytes.copyOf(
                vector.bytes().array(),
                labelled ? 2 + label.length() : 0,
                vector.bytes().length());
        assertEquals(sealed, vector.keys().isEmpty() ? again(sealed) : sealedAgain(sealed, vector));
    }

    private static Bytes sealedAgain(final Bytes sealed, final Vector vector) {
        final int from = vector.isStream() ? SwimEnvelope.STREAM_HEAD_LENGTH : 0;
        final Bytes head = Bytes.copyOf(sealed.array(), 0, from);
        final byte[] authenticated =
                new MsgPackWriter().append(head).append(vector.label()).toArray();
        final AesGcm aes = new AesGcm();
        final byte[] plain = aes.decryptOrNull(vector.keys(), sealed.array(), from, sealed.length(), authenticated);
        assertNotNull(plain);
        final byte[] nonce = Bytes.copyOf(sealed.array(), from + 1, from + 1 + AesGcm.NONCE_LENGTH)
                .array();
        final Bytes key = vector.keys().keys().get(0);
        final byte[] content = again(Bytes.of(plain)).array();
        final byte[] encrypted = aes.encrypt(key, sealed.byteAt(from), nonce, content, authenticated);
        return new MsgPackWriter().append(head).append(encrypted).toBytes();
    }

    /** Takes all layers off and puts them on again. */
    private static Bytes again(final Bytes content) {
        final byte[] bytes = content.array();
        return Bytes.of(
                switch (bytes[0]) {
                    case MessageCodec.CHECKSUM ->
                        PacketCodec.checksummed(
                                again(Bytes.copyOf(bytes, 5, bytes.length)).array());
                    case MessageCodec.COMPRESSED ->
                        Compression.compress(again(Bytes.of(
                                        Compression.decompressOrNull(bytes, 0, bytes.length, LIMITS.maxLength())))
                                .array());
                    case MessageCodec.COMPOUND -> PacketCodec.compound(partsAgain(bytes));
                    case MessageCodec.PUSH_PULL ->
                        StreamCodec.encodePlain(new StreamCodec(
                                        new SwimEnvelope(Bytes.EMPTY, SwimKeyRing.NONE, new Random(1)), false, LIMITS)
                                .decode(bytes, bytes.length, false)
                                .message());
                    default -> MessageCodec.encode(MessageCodec.decodeOrNull(bytes, 0, bytes.length));
                });
    }

    private static List<byte[]> partsAgain(final byte[] bytes) {
        final List<byte[]> parts = new ArrayList<>();
        int from = 2 + 2 * bytes[1];
        for (int i = 0; i < bytes[1]; i++) {
            final int end = from + (int) MsgPackReader.bigEndian(bytes, 2 + 2 * i, 2);
            parts.add(again(Bytes.copyOf(bytes, from, end)).array());
            from = end;
        }
        return parts;
    }
}
