package io.gossip.bench.workload;

import io.gossip.GossipKeys;
import io.gossip.NodeAddress;
import io.gossip.core.counters.NodeCounters;
import io.gossip.core.finding.Findings;
import io.gossip.core.seal.KeyCipher;
import io.gossip.core.seal.KeyList;
import io.gossip.core.seal.KeyRing;
import io.gossip.core.seal.KeySet;
import io.gossip.core.seal.SealSettings;
import io.gossip.core.seal.SealedTransport;
import io.gossip.core.seal.StrangeKeys;
import io.gossip.spi.Lane;
import io.gossip.spi.NioBuffer;
import io.gossip.spi.PacketHandler;
import io.gossip.spi.Transport;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;

/** Two encrypting transports that have completed their handshake, connected in memory. Not thread-safe. */
public final class SealedPair {
    private static final int MAX_PACKET = 1_400;
    /** The number of round trips that completes the handshake. */
    private static final int HANDSHAKE_ROUNDS = 4;

    private final Wire here = new Wire(new NodeAddress("10.0.0.1", 1));
    private final Wire there = new Wire(new NodeAddress("10.0.0.2", 1));
    private final SealedTransport sender;
    private final SealedTransport receiver;
    private final NioBuffer packet;
    private long opened;
    private final PacketHandler handler = (lane, source, buffer, offset, length) -> opened += length;

    /** A transport that keeps a reference to the last packet sent. */
    private static final class Wire implements Transport {
        private final NodeAddress address;
        private DirectBuffer sent;
        private int sentOffset;
        private int sentLength;
        private Wire arrivedFrom;

        Wire(final NodeAddress address) {
            this.address = address;
        }

        @Override
        public int send(
                final Lane lane,
                final NodeAddress destination,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            sent = buffer;
            sentOffset = offset;
            sentLength = length;
            return SENT;
        }

        @Override
        public int poll(final PacketHandler to, final int limit) {
            if (arrivedFrom == null) {
                return 0;
            }
            final Wire from = arrivedFrom;
            final int length = from.sentLength;
            arrivedFrom = null;
            from.sentLength = 0;
            to.onPacket(Lane.BEST_EFFORT, from.address, from.sent, from.sentOffset, length);
            return 1;
        }

        @Override
        public NodeAddress localAddress() {
            return address;
        }

        @Override
        public int maxPacketLength() {
            return MAX_PACKET;
        }

        @Override
        public int maxReliableLength() {
            return MAX_PACKET;
        }

        @Override
        public void await(final long timeoutNs) {}

        @Override
        public void wakeup() {}

        @Override
        public void close() {}
    }

    /** Creates a pair that exchanges the given packet, which includes its header and is not modified. */
    public SealedPair(final byte[] bytes) {
        packet = NioBuffer.wrapping(bytes.clone());
        final KeySet keys = KeySet.of(KeyList.parse(GossipKeys.newKey()), KeyCipher::new);
        sender = open(here, keys, 1);
        receiver = open(there, keys, 2);
        seal();
        for (int i = 0; i < HANDSHAKE_ROUNDS; i++) {
            carry(here, receiver);
            carry(there, sender);
        }
    }

    private static SealedTransport open(final Transport below, final KeySet keys, final long seed) {
        final long hourNs = TimeUnit.HOURS.toNanos(1);
        return new SealedTransport(
                below,
                new KeyRing(keys, nowNs -> null, hourNs),
                new SealSettings(hourNs, hourNs, MAX_PACKET, MAX_PACKET),
                () -> 1,
                new SplittableRandom(seed)::nextLong,
                new NodeCounters(),
                new StrangeKeys(new Findings()));
    }

    private void carry(final Wire from, final SealedTransport to) {
        (from == here ? there : here).arrivedFrom = from.sentLength == 0 ? null : from;
        to.poll(handler, 1);
    }

    /** Encrypts the packet and returns its length on the wire. */
    public int seal() {
        sender.send(Lane.BEST_EFFORT, there.address, packet, 0, packet.capacity());
        return here.sentLength;
    }

    /** Encrypts and decrypts the packet, and returns the total of the bytes decrypted so far. */
    public long sealAndOpen() {
        seal();
        carry(here, receiver);
        return opened;
    }
}
