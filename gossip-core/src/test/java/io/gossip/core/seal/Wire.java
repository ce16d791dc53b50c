package io.gossip.core.seal;

import io.gossip.NodeAddress;
import io.gossip.core.counters.NodeCounters;
import io.gossip.core.finding.Findings;
import io.gossip.core.fixture.RecordingTransport;
import io.gossip.core.fixture.RecordingTransport.Sent;
import io.gossip.core.wire.PacketDescriptor;
import io.gossip.spi.Lane;
import io.gossip.spi.NioBuffer;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/** Sealed transports, and between them nothing but the hands of a test. */
final class Wire {
    static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    static final long GRACE_NS = 600 * SECOND_NS;
    static final SealSettings SETTINGS = new SealSettings(3_600 * SECOND_NS, 1_000_000 * SECOND_NS, 1_000, 16_000);

    /** All that was ever sent. */
    final List<Sent> recorded = new ArrayList<>();

    long nowNs = 7 * SECOND_NS;
    private final Random entropy;
    private final SealSettings settings;
    private final ReplayRules rules;
    private final Map<NodeAddress, End> ends = new LinkedHashMap<>();

    Wire() {
        this(SETTINGS, 1);
    }

    Wire(final SealSettings settings, final long seed) {
        this(settings, seed, new ReplayRules());
    }

    Wire(final SealSettings settings, final long seed, final ReplayRules rules) {
        this.settings = settings;
        this.rules = rules;
        this.entropy = new Random(seed);
    }

    /** One transport with its keys, and what it has handed on. */
    final class End {
        final NodeAddress address;
        final RecordingTransport below;
        final NodeCounters counters = new NodeCounters();
        final Findings findings = new Findings();
        final KeyRing ring;
        /** New keys for the next look, or null. */
        KeySet nextKeys;

        final SealedTransport transport;
        final List<String> received = new ArrayList<>();

        private End(final NodeAddress address, final KeySet keys, final Random random) {
            this.address = address;
            this.below = new RecordingTransport(address);
            this.ring = new KeyRing(keys, now -> takeNextKeys(), GRACE_NS);
            this.transport = new SealedTransport(
                    below, ring, settings, () -> nowNs, random::nextLong, counters, new StrangeKeys(findings), rules);
        }

        private KeySet takeNextKeys() {
            final KeySet taken = nextKeys;
            nextKeys = null;
            return taken;
        }

        void send(final End to, final String text) {
            send(Lane.BEST_EFFORT, to, text);
        }

        void send(final Lane lane, final End to, final String text) {
            // As a node does in each cycle.
            transport.poll(this::onPacket, 1);
            final byte[] packet = packet(text);
            transport.send(lane, to.address, NioBuffer.wrapping(packet), 0, packet.length);
        }

        /** Takes what has arrived. */
        void poll() {
            int polled = 1;
            while (polled > 0 || below.hasArrivals()) {
                polled = transport.poll(this::onPacket, 16);
            }
        }

        private void onPacket(
                final Lane lane,
                final NodeAddress source,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            final byte[] text = new byte[length - PacketDescriptor.HEADER_LENGTH];
            buffer.getBytes(offset + PacketDescriptor.HEADER_LENGTH, text);
            received.add(new String(text, StandardCharsets.UTF_8));
        }

        /** @return what was handed on since the last call */
        List<String> take() {
            final List<String> taken = List.copyOf(received);
            received.clear();
            return taken;
        }
    }

    /** @return a packet whose one message is the text */
    static byte[] packet(final String text) {
        final byte[] message = text.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(PacketDescriptor.HEADER_LENGTH + message.length)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putShort((short) PacketDescriptor.MAGIC)
                .put((byte) PacketDescriptor.WIRE_VERSION)
                .put((byte) 0)
                .putInt(0)
                .putLong(1)
                .putLong(2)
                .put(message)
                .array();
    }

    /** @return what whoever has a key can send in the name of any run */
    static byte[] sealed(final KeyCipher key, final Lane lane, final long run, final long number, final String text) {
        final Envelope envelope = new Envelope();
        envelope.begin(run, number);
        return sealed(key, lane, envelope, text);
    }

    static byte[] sealed(final KeyCipher key, final Lane lane, final Envelope envelope, final String text) {
        final byte[] packet = packet(text);
        final NioBuffer sealed = NioBuffer.allocate(packet.length + Envelope.OVERHEAD + envelope.extrasLength());
        sealed.putBytes(envelope.write(sealed), packet, Envelope.OMITTED, packet.length - Envelope.OMITTED);
        key.seal(lane, sealed.byteArray(), sealed.capacity());
        return sealed.byteArray();
    }

    /** @return id of the key of a packet, 0 when it has no envelope */
    static int keyOf(final Sent packet) {
        final byte[] bytes = packet.bytes();
        return bytes[PacketDescriptor.FLAGS_OFFSET] == 0
                ? KeyId.PLAIN
                : ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).getInt(Envelope.KEY_OFFSET);
    }

    /** @return what whoever has the key can read of a packet */
    static Envelope opened(final Sent packet, final KeyCipher key) {
        final byte[] text = packet.bytes().clone();
        if (!key.tryOpen(packet.lane(), text, text.length)) {
            throw new IllegalArgumentException("not sealed under this key");
        }
        final Envelope envelope = new Envelope();
        envelope.read(NioBuffer.wrapping(text), text.length);
        return envelope;
    }

    /**
     * The process at that address starts, or starts anew.
     *
     * @param keys as in a key file, numbers standing for keys
     */
    End end(final String host, final String keys) {
        final End end = new End(new NodeAddress(host, 1), keys(keys), entropy);
        ends.put(end.address, end);
        return end;
    }

    /** One of several processes that came of the same memory. */
    End clone(final String host, final long seed) {
        final End end = new End(new NodeAddress(host, 1), keys("1"), new Random(seed));
        ends.put(end.address, end);
        return end;
    }

    static KeySet keys(final String pattern) {
        final StringBuilder lines = new StringBuilder();
        for (final String word : pattern.split(" ", -1)) {
            if (word.startsWith("-")) {
                lines.append("revoked ").append(KeyListTest.key(Integer.parseInt(word.substring(1))));
            } else {
                lines.append(
                        word.equals("plain")
                                ? word
                                : KeyListTest.key(Integer.parseInt(word)).text());
            }
            lines.append('\n');
        }
        return KeySet.of(KeyList.parse(lines.toString()), KeyCipher::new);
    }

    /** Carries everything to where it is to go, until nothing is under way any more. */
    void settle() {
        boolean isMoving = true;
        while (isMoving) {
            ends.values().forEach(End::poll);
            isMoving = false;
            for (final End from : List.copyOf(ends.values())) {
                for (final Sent packet : from.below.take()) {
                    isMoving = true;
                    recorded.add(packet);
                    carry(packet);
                }
            }
        }
    }

    /** Somebody sends a packet again that went to anybody: to this end, and from any address. */
    static void repeat(final Sent packet, final NodeAddress source, final End to) {
        to.below.arrive(new Sent(packet.lane(), source, to.address, packet.bytes()));
    }

    void carry(final Sent packet) {
        final End to = ends.get(packet.destination());
        if (to != null) {
            to.below.arrive(packet);
        }
    }

    /** All say something to each other, and are heard. */
    void meet(final End... all) {
        for (final End from : all) {
            for (final End to : all) {
                if (from != to) {
                    from.send(to, "hello");
                    settle();
                    from.take();
                    to.take();
                }
            }
        }
    }

    void forEachEnd(final Consumer<End> action) {
        List.copyOf(ends.values()).forEach(action);
    }

    void pass(final long spanNs) {
        nowNs += spanNs;
    }
}
