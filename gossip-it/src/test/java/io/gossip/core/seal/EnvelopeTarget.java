package io.gossip.core.seal;

import io.gossip.NodeAddress;
import io.gossip.core.counters.NodeCounters;
import io.gossip.core.finding.Findings;
import io.gossip.core.wire.PacketDescriptor;
import io.gossip.fuzz.FuzzTarget;
import io.gossip.sim.network.LinkModel;
import io.gossip.sim.network.NetworkLimits;
import io.gossip.sim.network.VirtualNetwork;
import io.gossip.sim.network.VirtualTransport;
import io.gossip.sim.time.RandomStreams;
import io.gossip.sim.time.SeededRandom;
import io.gossip.sim.time.VirtualTime;
import io.gossip.sim.trace.Trace;
import io.gossip.spi.Lane;
import io.gossip.spi.NioBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;

/**
 * What comes to a transport with keys that has a peer: packets as they are, and texts sealed by somebody who has the key. The first byte of an
 * input says which of these, the lane, and how much time goes by.
 */
public final class EnvelopeTarget implements FuzzTarget {
    private static final int RELIABLE = 1;
    private static final int SEALED = 2;
    private static final int LATER = 4;
    private static final SealSettings SETTINGS = new SealSettings(
            Duration.ofMinutes(1).toNanos(), Duration.ofHours(1).toNanos(), 64, 16_000);
    private static final KeySet KEYS =
            KeySet.of(new KeyList(List.of(KeyFileTarget.key(1)), false, java.util.Set.of()), KeyCipher::new);
    private static final int POLLED = 16;
    private static final int LENGTH = PacketDescriptor.HEADER_LENGTH + 4;

    private final VirtualTime time = new VirtualTime();
    private final RandomStreams streams = new RandomStreams(1);
    private final VirtualNetwork network =
            new VirtualNetwork(time, streams, new Trace(time, 0), NetworkLimits.defaults(), LinkModel.lan());
    private final VirtualTransport stranger = network.open(NodeAddress.parse("10.6.6.6:1"));
    private final NodeAddress here = NodeAddress.parse("10.0.0.1:1");
    private final NodeAddress there = NodeAddress.parse("10.0.0.2:1");
    private final SealedTransport transport = open(here);
    private final SealedTransport peer = open(there);
    private int received;

    /** Lets it meet a peer. */
    public EnvelopeTarget() {
        exchange(peer);
    }

    private SealedTransport open(final NodeAddress address) {
        final SeededRandom entropy = streams.stream("entropy/" + address);
        return new SealedTransport(
                network.open(address),
                new KeyRing(KEYS, now -> null, 0),
                SETTINGS,
                time::nowNs,
                entropy::nextLong,
                new NodeCounters(),
                new StrangeKeys(new Findings()));
    }

    private void exchange(final SealedTransport other) {
        final NioBuffer packet = NioBuffer.wrapping(new byte[LENGTH]);
        for (int i = 0; i < 4; i++) {
            other.send(Lane.BEST_EFFORT, here, packet, 0, LENGTH);
            transport.send(Lane.BEST_EFFORT, other.localAddress(), packet, 0, LENGTH);
            time.run(Duration.ofMillis(2));
            transport.poll(this::onPacket, POLLED);
            other.poll((lane, source, buffer, offset, length) -> {}, POLLED);
        }
    }

    private void onPacket(
            final Lane lane, final NodeAddress source, final DirectBuffer buffer, final int offset, final int length) {
        if (length < 0 || offset < 0 || offset + length > buffer.capacity()) {
            throw new AssertionError("outside, offset=" + offset + " length=" + length);
        }
        received += length == LENGTH ? 1 : 0;
    }

    @Override
    public void read(final byte[] input) {
        final int head = input.length == 0 ? 0 : input[0];
        final Lane lane = (head & RELIABLE) == 0 ? Lane.BEST_EFFORT : Lane.RELIABLE;
        final byte[] packet = (head & SEALED) == 0 ? input.clone() : sealed(lane, input);
        stranger.send(lane, here, NioBuffer.wrapping(packet), 0, packet.length);
        time.run((head & LATER) == 0 ? Duration.ofMillis(1) : Duration.ofSeconds(20));
        transport.poll(this::onPacket, POLLED);
        if (transport.heldBytes() > PendingPackets.MAX_BYTES) {
            throw new AssertionError("holds too much, bytes=" + transport.heldBytes());
        }
    }

    /** Whoever has the key can put any text into an envelope. */
    private static byte[] sealed(final Lane lane, final byte[] input) {
        final byte[] packet = new byte[Math.max(Envelope.EXTRAS_OFFSET, Envelope.TEXT_OFFSET + input.length - 1)];
        System.arraycopy(input, 1, packet, Envelope.TEXT_OFFSET, input.length - 1);
        KEYS.keys().get(0).seal(lane, packet, packet.length);
        return packet;
    }

    /** Who comes now is heard. Of the peer that is not sure: who has the key can speak in its name, and use up its numbers. */
    @Override
    public void end() {
        received = 0;
        exchange(open(NodeAddress.parse("10.0.0.3:1")));
        if (received == 0) {
            throw new AssertionError("does not hear who comes now");
        }
    }

    /** @return the texts of a peer's packets, and an envelope as it is */
    public static List<byte[]> samples() {
        final EnvelopeTarget target = new EnvelopeTarget();
        final List<byte[]> samples = new ArrayList<>();
        target.network.tap((lane, source, buffer, offset, length) -> {
            final byte[] packet = new byte[length];
            buffer.getBytes(offset, packet);
            samples.add(packet.clone());
            if (source.equals(target.there) && KEYS.keys().get(0).tryOpen(lane, packet, length)) {
                final byte[] input = new byte[1 + length - Envelope.TEXT_OFFSET];
                System.arraycopy(packet, Envelope.TEXT_OFFSET, input, 1, input.length - 1);
                input[0] = (byte) (SEALED | (lane == Lane.RELIABLE ? RELIABLE : 0));
                samples.add(input);
            }
        });
        target.exchange(target.peer);
        target.time.run(Duration.ofMinutes(2));
        target.exchange(target.peer);
        return samples;
    }
}
