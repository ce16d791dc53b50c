package io.gossip.core.seal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.InvalidValueException;
import io.gossip.NodeAddress;
import io.gossip.core.fixture.RecordingTransport.Sent;
import io.gossip.core.seal.Wire.End;
import io.gossip.spi.Lane;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Any bytes as packets, any text as a key file: nothing but a verdict, or an error that shows no key, comes of them. For longer runs with other
 * seeds: {@code -Dtries=10000000 -Dseed=7}.
 */
class HostileSealTest {
    private static final int TRIES = Integer.getInteger("tries", 60_000);
    private static final long SEED = Long.getLong("seed", 1);
    private static final NodeAddress STRANGER = new NodeAddress("10.0.0.99", 1);
    private static final String KEY = KeyListTest.key(1).text();

    private final Random random = new Random(SEED);

    private byte[] mutated(final byte[] original) {
        final byte[] bytes = random.nextInt(4) == 0
                ? Arrays.copyOf(original, random.nextInt(original.length + 20))
                : original.clone();
        for (int i = random.nextInt(4); i > 0 && bytes.length > 0; i--) {
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
        }
        return bytes;
    }

    /** Of whoever has the key as well, who can put anything into an envelope. */
    @Test
    void shouldAnswerAnyPacketWithAVerdict() {
        final Wire wire = new Wire();
        final End a = wire.end("10.0.0.1", "1 plain");
        final End b = wire.end("10.0.0.2", "1");
        a.send(b, "hello");
        a.send(Lane.RELIABLE, b, "hello");
        wire.settle();
        a.send(b, "hello");
        a.send(Lane.RELIABLE, b, "hello");
        wire.settle();
        final List<byte[]> samples = new ArrayList<>();
        wire.recorded.forEach(packet -> samples.add(packet.bytes()));
        final KeyCipher key = new KeyCipher(KeyListTest.key(1));
        for (int i = 0; i < TRIES; i++) {
            final Lane lane = random.nextInt(3) == 0 ? Lane.RELIABLE : Lane.BEST_EFFORT;
            final byte[] bytes = mutated(samples.get(random.nextInt(samples.size())));
            if (random.nextBoolean() && bytes.length >= Envelope.EXTRAS_OFFSET) {
                // What comes of the mutation is the text: all of it is read.
                key.seal(lane, bytes, bytes.length);
            }
            b.below.arrive(new Sent(lane, STRANGER, b.address, bytes));
            b.poll();
            b.below.take();
            b.received.clear();
            if (i % 100 == 0) {
                wire.pass(Wire.SECOND_NS);
            }
            assertTrue(b.transport.heldBytes() <= PendingPackets.MAX_BYTES, "seed=" + SEED + " try=" + i);
        }
        a.send(b, "still here");
        wire.settle();
        assertEquals(List.of("still here"), b.take(), "seed=" + SEED);
    }

    @Test
    @Tag("long")
    void shouldReadAnyTextAsKeysOrSayWhatIsWrong() {
        final String[] parts = {
            KEY,
            KEY.substring(0, 20),
            "gossip1:",
            "gossip2:",
            "plain",
            "PLAIN",
            "revoked",
            "12345678",
            "#",
            "\n",
            "\r\n",
            "\r",
            " ",
            "\t",
            "\u00a0",
            "\uFEFF",
            "\uFFFD",
            "\0",
            "\u2028",
            "ä",
            "=",
            "\"",
            KeyListTest.key(2).text()
        };
        int read = 0;
        for (int i = 0; i < TRIES; i++) {
            final StringBuilder text = new StringBuilder();
            for (int count = random.nextInt(8); count >= 0; count--) {
                text.append(parts[random.nextInt(parts.length)]);
            }
            try {
                final KeyList list = KeyList.parse(text.toString());
                SealKeyTest.assertShowsNothing(list.toString(), KEY);
                read++;
            } catch (final InvalidValueException e) {
                SealKeyTest.assertShowsNothing(e.getMessage(), KEY);
            }
        }
        assertTrue(read > TRIES / 100, "read=" + read);
    }
}
