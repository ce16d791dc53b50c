package io.gossip.testkit.transport;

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
import io.gossip.core.wire.PacketDescriptor;
import io.gossip.spi.Lane;
import io.gossip.spi.NioBuffer;
import io.gossip.spi.PacketHandler;
import io.gossip.spi.Transport;
import io.gossip.spi.TransportLayer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;

/** With keys a transport keeps the contract, between ends that have met: what comes before that is held, and not all of it. */
@Tag("long")
class SealedTransportContractTest extends VirtualTransportContractTest {
    private static final KeySet KEYS = KeySet.of(KeyList.parse(GossipKeys.newKey()), KeyCipher::new);
    private static final SealSettings SETTINGS =
            new SealSettings(Duration.ofHours(1).toNanos(), Duration.ofHours(1).toNanos(), 64, 1 << 20);

    private final Random entropy = new Random(1);
    private final List<Transport> opened = new ArrayList<>();

    @Override
    protected Transport open() {
        return meetAll(super.open());
    }

    @Override
    protected Transport openAgain(final NodeAddress address) {
        return meetAll(super.openAgain(address));
    }

    private Transport meetAll(final Transport below) {
        final Transport sealed = new Packets(new SealedTransport(
                below,
                new KeyRing(KEYS, now -> null, 0),
                SETTINGS,
                time::nowNs,
                entropy::nextLong,
                new NodeCounters(),
                new StrangeKeys(new Findings())));
        final NioBuffer hello = NioBuffer.wrapping(new byte[1]);
        for (final Transport other : opened) {
            sealed.send(Lane.BEST_EFFORT, other.localAddress(), hello, 0, 1);
            other.send(Lane.BEST_EFFORT, sealed.localAddress(), hello, 0, 1);
        }
        opened.add(sealed);
        for (int i = 0; i < 4; i++) {
            time.run(Duration.ofMillis(5));
            opened.forEach(end -> end.poll((lane, source, buffer, offset, length) -> {}, Integer.MAX_VALUE));
        }
        return sealed;
    }

    /** Puts a packet's header before whatever a test sends: nothing else is sealed. */
    private static final class Packets extends TransportLayer {
        private static final int HEADER = PacketDescriptor.HEADER_LENGTH;

        private final NioBuffer room;
        private PacketHandler handler;
        private final PacketHandler behindHeader = (lane, source, buffer, offset, length) ->
                handler.onPacket(lane, source, buffer, offset + HEADER, length - HEADER);

        Packets(final Transport inner) {
            super(inner);
            this.room = NioBuffer.wrapping(new byte[inner.maxReliableLength() + HEADER]);
        }

        @Override
        public int maxPacketLength() {
            return super.maxPacketLength() - HEADER;
        }

        @Override
        public int maxReliableLength() {
            return super.maxReliableLength() - HEADER;
        }

        @Override
        public int send(
                final Lane lane,
                final NodeAddress destination,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            buffer.getBytes(offset, room.byteArray(), HEADER, length);
            return super.send(lane, destination, room, 0, HEADER + length);
        }

        @Override
        public int poll(final PacketHandler to, final int limit) {
            handler = to;
            return super.poll(behindHeader, limit);
        }
    }
}
