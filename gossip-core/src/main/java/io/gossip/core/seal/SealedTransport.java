package io.gossip.core.seal;

import io.gossip.KeyUse;
import io.gossip.NodeAddress;
import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.core.counters.NodeCounters;
import io.gossip.core.wire.PacketDescriptor;
import io.gossip.spi.Arguments;
import io.gossip.spi.Lane;
import io.gossip.spi.NioBuffer;
import io.gossip.spi.PacketHandler;
import io.gossip.spi.Transport;
import io.gossip.spi.TransportLayer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.zip.CRC32C;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;

/**
 * A transport that nobody without a key can read, write to, or feed with what was recorded. The rules are in the description of this package.
 * What it is given to send are packets as {@link io.gossip.core.wire.PacketEncoder} makes them.
 *
 * <p>Threads as {@link Transport} says. Allocates nothing for packets to and from peers that it knows, nor for those that it refuses.
 */
public final class SealedTransport extends TransportLayer {
    private final NanoClock clock;
    private final KeyRing ring;
    private final SealSettings settings;
    private final NodeCounters counters;
    private final StrangeKeys strange;
    private final ReplayRules rules;
    private final ChallengeNonces questions;
    private final SessionTable peers;
    private final Sealer sealer;
    private final PendingPackets unproven = new PendingPackets();
    private final Envelope envelope = new Envelope();
    private final ScratchBuffer packets;
    private final ScratchBuffer messages = new ScratchBuffer(0);
    private final CRC32C checksum = new CRC32C();
    /** What there was no room for in a poll. */
    private final Deque<PendingPackets.Packet> waiting = new ArrayDeque<>();

    private final PacketHandler incoming = this::onPacket;
    private PacketHandler handler;
    private int room;
    private long nowNs;
    /** How long the clock has stood still while time went on. */
    private long suspendedNs;

    private boolean hasLeapt;
    private long heardNs;
    private int toldVersion;
    private long lives;
    private volatile boolean isClosed;

    /**
     * @param transport carries what is sealed; closed with this
     * @param ring the node's keys
     * @param settings bounds and times
     * @param clock monotonic
     * @param entropy 64 bits that nobody can guess, drawn from outside of the process each time
     * @param counters the node's
     * @param strange told of keys that this node does not have
     */
    public SealedTransport(
            final Transport transport,
            final KeyRing ring,
            final SealSettings settings,
            final NanoClock clock,
            final LongSupplier entropy,
            final NodeCounters counters,
            final StrangeKeys strange) {
        this(transport, ring, settings, clock, entropy, counters, strange, new ReplayRules());
    }

    SealedTransport(
            final Transport transport,
            final KeyRing ring,
            final SealSettings settings,
            final NanoClock clock,
            final LongSupplier entropy,
            final NodeCounters counters,
            final StrangeKeys strange,
            final ReplayRules rules) {
        super(transport);
        this.clock = clock;
        this.ring = ring;
        this.settings = settings;
        this.counters = counters;
        this.strange = strange;
        this.rules = rules;
        this.questions = new ChallengeNonces(entropy);
        this.peers = new SessionTable(settings.maxPeers(), transport);
        this.sealer = new Sealer(transport, ring, peers, questions, settings, counters, strange, entropy);
        this.packets = new ScratchBuffer(transport.maxPacketLength());
        this.toldVersion = ring.version();
        this.lives = counters.value(NodeCounter.OUTBIDS);
        this.heardNs = clock.nanoTime();
        this.nowNs = heardNs;
    }

    // The way out

    @Override
    public int maxPacketLength() {
        return inner().maxPacketLength() - Envelope.NAMED_OVERHEAD;
    }

    @Override
    public int maxReliableLength() {
        return inner().maxReliableLength() - Envelope.NAMED_OVERHEAD;
    }

    @Override
    public int envelopeLength() {
        return Envelope.NAMED_OVERHEAD;
    }

    @Override
    public int send(
            final Lane lane,
            final NodeAddress destination,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        if (isClosed) {
            return CLOSED;
        }
        if (length > (lane == Lane.BEST_EFFORT ? maxPacketLength() : maxReliableLength())) {
            return TOO_LONG;
        }
        return sealer.send(lane, destination, buffer, offset, length, nowNs);
    }

    // The way in

    @Override
    public int poll(final PacketHandler to, final int limit) {
        Arguments.notNull(to, "handler");
        if (isClosed) {
            return 0;
        }
        at(clock.nanoTime() + suspendedNs);
        handler = to;
        room = limit;
        try {
            handOnWaiting();
            final int polled = room > 0 ? inner().poll(incoming, room) : 0;
            handOnWaiting();
            // After what had waited: this process may have stood still.
            if (nowNs - heardNs > settings.silenceNs() || counters.value(NodeCounter.OUTBIDS) != lives) {
                beginAnew();
            }
            // Also when nothing is left of what came in: there may be more.
            return Math.max(polled, limit - room);
        } finally {
            handler = null;
        }
    }

    private void at(final long now) {
        nowNs = now;
        ring.at(now);
        sealer.at(now);
        messages.at(now);
        if (ring.version() != toldVersion) {
            toldVersion = ring.version();
            onKeys();
        }
        if (hasLeapt) {
            hasLeapt = false;
            beginAnew();
        }
    }

    /** There are others than before. A key that has ended takes along all that came under it. */
    private void onKeys() {
        final Predicate<KeyRing.Held> hasEnded = key -> rules.hasEnded(key, ring);
        peers.forEach(peer -> {
            peer.tell();
            peer.forget(hasEnded);
        });
        waiting.removeIf(packet -> hasEnded.test(packet.key()));
        counters.addRelease(NodeCounter.PACKETS_HELD_DROPPED, unproven.forget(hasEnded));
    }

    /**
     * Nobody hears this node any more, or somebody else lives under its name: perhaps it is one of two that came of one memory, and others
     * take its packets for repeated ones. It speaks in another run, and has everybody answer anew: who knows when its memory is from.
     */
    private void beginAnew() {
        lives = counters.value(NodeCounter.OUTBIDS);
        heardNs = nowNs;
        sealer.beginRun();
        questions.forget();
        peers.forEach(PeerSession::doubt);
    }

    /** The machine was suspended, and the clock stood still meanwhile. Before the next poll. */
    public void onSuspended(final long spanNs) {
        suspendedNs += spanNs;
    }

    /**
     * Time may have gone on outside of this machine, by how much nobody here can tell: what others have proven may be long ago. Before the
     * next poll. In vain it costs each of them an answer.
     */
    public void onLeap() {
        hasLeapt = true;
    }

    private void onPacket(
            final Lane lane, final NodeAddress source, final DirectBuffer buffer, final int offset, final int length) {
        if (!isSealed(buffer, offset, length)) {
            onPlain(lane, source, buffer, offset, length);
            return;
        }
        final int keyId = buffer.getInt(offset + Envelope.KEY_OFFSET, PacketDescriptor.BYTE_ORDER);
        final KeyRing.Held key = keyId == KeyId.PLAIN ? null : ring.findOrNull(keyId);
        if (key == null) {
            counters.incrementRelease(NodeCounter.PACKETS_UNKNOWN_KEY);
            strange.onPacket(source, keyId, ring, nowNs);
            return;
        }
        final NioBuffer text = (lane == Lane.BEST_EFFORT ? packets : messages).of(length, nowNs);
        buffer.getBytes(offset, text.byteArray(), 0, length);
        final int begin = length >= Envelope.EXTRAS_OFFSET
                        && buffer.getByte(offset + PacketDescriptor.FLAGS_OFFSET) == Envelope.flagsOf(lane)
                        && key.cipher.tryOpen(lane, text.byteArray(), length)
                ? envelope.read(text, length)
                : -1;
        if (begin < 0) {
            counters.incrementRelease(NodeCounter.PACKETS_WRONG_TAG);
            return;
        }
        key.onUse(nowNs);
        onOpened(lane, source, key, text, begin, length);
    }

    private static boolean isSealed(final DirectBuffer buffer, final int offset, final int length) {
        return length >= Envelope.TEXT_OFFSET
                && buffer.getShort(offset, PacketDescriptor.BYTE_ORDER) == (short) PacketDescriptor.MAGIC
                && buffer.getByte(offset + PacketDescriptor.VERSION_OFFSET) == PacketDescriptor.WIRE_VERSION
                && (buffer.getByte(offset + PacketDescriptor.FLAGS_OFFSET) & Envelope.SEALED_FLAG) != 0;
    }

    private void onPlain(
            final Lane lane, final NodeAddress source, final DirectBuffer buffer, final int offset, final int length) {
        final KeyRing.Held plain = ring.findOrNull(KeyId.PLAIN);
        if (plain == null) {
            counters.incrementRelease(NodeCounter.PACKETS_NOT_SEALED);
            strange.onPacket(source, KeyId.PLAIN, ring, nowNs);
            return;
        }
        plain.onUse(nowNs);
        heardNs = nowNs;
        handOn(lane, source, plain, buffer, offset, length);
    }

    /** What is in the text came from whoever has the key; when is another question. */
    private void onOpened(
            final Lane lane,
            final NodeAddress source,
            final KeyRing.Held key,
            final NioBuffer text,
            final int begin,
            final int end) {
        if (envelope.run == sealer.run() && begin < end && sealer.tryEcho(envelope.number, nowNs)) {
            // A seed that is this node itself. The protocol knows what to make of that.
            handOn(lane, source, key, text, complete(text, begin, end), end - begin + Envelope.OMITTED);
            return;
        }
        if (envelope.run == sealer.run()) {
            counters.incrementRelease(NodeCounter.PACKETS_SEEN_BEFORE);
            if (!sealer.hasSent(envelope.number)) {
                // It is not an echo, then.
                beginAnew();
            }
            return;
        }
        final long askedNs = envelope.hasAnswer() ? questions.askedNs(envelope.answer()) : ChallengeNonces.NEVER;
        final boolean isAnswer = askedNs != ChallengeNonces.NEVER;
        if (!isAnswer && rules.isForAnother(envelope, sealer, questions)) {
            onMisdirected(lane, source, key);
            return;
        }
        final PeerSession peer = isAnswer ? proven(key, askedNs) : peers.findOrNull(envelope.run);
        if (peer == null || !peer.isBelieved(nowNs, settings.freshNs())) {
            hold(lane, source, key, text, begin, end);
            return;
        }
        if (!isNew(peer, lane, key, envelope.number)) {
            counters.incrementRelease(NodeCounter.PACKETS_SEEN_BEFORE);
            return;
        }
        learn(peer, lane, source, key, isAnswer);
        if (isAnswer) {
            handOnHeld(peer);
        } else if (envelope.hasAnswer()) {
            peer.onNamed();
        }
        final NodeAddress answerTo = lane == Lane.BEST_EFFORT ? source : peer.told();
        if (envelope.hasQuestion() && answerTo != null) {
            sealer.owe(answerTo, envelope.question());
        }
        if (begin < end) {
            handOn(lane, source, key, text, complete(text, begin, end), end - begin + Envelope.OMITTED);
        }
        sealer.payOwed(lane, key, nowNs);
    }

    /** @return the sender's run, which has answered what was asked then */
    private PeerSession proven(final KeyRing.Held key, final long askedNs) {
        final PeerSession known = peers.findOrNull(envelope.run);
        final PeerSession peer = known == null ? peers.add(envelope.run) : known;
        peer.prove(askedNs, key, envelope.number, settings.freshNs());
        return peer;
    }

    private boolean isNew(final PeerSession peer, final Lane lane, final KeyRing.Held key, final long number) {
        return !rules.isOver(peer, lane, number) && peer.tryAdd(lane, key, number);
    }

    /** Somebody has copied it. Or this node has just taken the place of another, which the sender does not know yet: then it is told. */
    private void onMisdirected(final Lane lane, final NodeAddress source, final KeyRing.Held key) {
        counters.incrementRelease(NodeCounter.PACKETS_SEEN_BEFORE);
        final PeerSession peer = peers.findOrNull(envelope.run);
        if (peer == null || !peer.knowsThisNode()) {
            askBack(lane, source, key);
        }
    }

    private void hold(
            final Lane lane,
            final NodeAddress source,
            final KeyRing.Held key,
            final NioBuffer text,
            final int begin,
            final int end) {
        final int from = begin < end ? complete(text, begin, end) : end;
        counters.incrementRelease(NodeCounter.PACKETS_HELD);
        counters.addRelease(
                NodeCounter.PACKETS_HELD_DROPPED,
                unproven.hold(envelope.run, envelope.number, lane, source, key, text.byteArray(), from, end));
        askBack(lane, source, key);
    }

    private void askBack(final Lane lane, final NodeAddress source, final KeyRing.Held key) {
        final NodeAddress askAt = lane == Lane.BEST_EFFORT ? source : envelope.addressOrNull();
        if (askAt != null && unproven.tryAsk(envelope.run, nowNs)) {
            sealer.askBack(lane, askAt, key, envelope, nowNs);
        }
    }

    private void learn(
            final PeerSession peer,
            final Lane lane,
            final NodeAddress source,
            final KeyRing.Held key,
            final boolean isAnswer) {
        peer.onHeard(nowNs);
        heardNs = nowNs;
        if (lane == Lane.BEST_EFFORT) {
            peers.onSource(peer, source, rules.showsPlace(isAnswer));
            sealer.onHeard(source);
        }
        if (envelope.hasKeys()) {
            peer.takeKeys(envelope);
        }
        final NodeAddress told = envelope.addressOrNull();
        if (told != null) {
            peers.onTold(peer, told);
        }
        if (ring.commonWith(peer) != key) {
            // It would have used a newer one if it knew.
            peer.tell();
        }
    }

    /** What came before the proof: no more than the numbers that may still be under way. */
    private void handOnHeld(final PeerSession peer) {
        final List<PendingPackets.Packet> held = unproven.take(peer.run);
        for (int i = 0; i < held.size(); i++) {
            final PendingPackets.Packet packet = held.get(i);
            if (isNew(peer, packet.lane(), packet.key(), packet.number())) {
                handOn(
                        packet.lane(),
                        packet.source(),
                        packet.key(),
                        packet.bytes(),
                        0,
                        packet.bytes().capacity());
            } else {
                counters.incrementRelease(NodeCounter.PACKETS_HELD_DROPPED);
            }
        }
    }

    /** Puts a plain header before what was in an envelope, over the end of that. */
    private int complete(final NioBuffer text, final int begin, final int end) {
        final int offset = begin - Envelope.OMITTED;
        checksum.reset();
        checksum.update(text.byteArray(), begin, end - begin);
        text.putShort(offset, (short) PacketDescriptor.MAGIC, PacketDescriptor.BYTE_ORDER);
        text.putByte(offset + PacketDescriptor.VERSION_OFFSET, (byte) PacketDescriptor.WIRE_VERSION);
        text.putByte(offset + PacketDescriptor.FLAGS_OFFSET, (byte) 0);
        text.putInt(offset + PacketDescriptor.CRC_OFFSET, (int) checksum.getValue(), PacketDescriptor.BYTE_ORDER);
        return offset;
    }

    /** In the order of arrival, and not more than were asked for. */
    private void handOn(
            final Lane lane,
            final NodeAddress source,
            final KeyRing.Held key,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        if (room > 0 && waiting.isEmpty()) {
            room--;
            handler.onPacket(lane, source, buffer, offset, length);
        } else {
            final byte[] bytes = new byte[length];
            buffer.getBytes(offset, bytes);
            waiting.add(new PendingPackets.Packet(lane, source, key, 0, NioBuffer.wrapping(bytes)));
        }
    }

    private void handOnWaiting() {
        while (room > 0 && !waiting.isEmpty()) {
            room--;
            final PendingPackets.Packet next = waiting.remove();
            handler.onPacket(
                    next.lane(), next.source(), next.bytes(), 0, next.bytes().capacity());
        }
    }

    /**
     * @param self this node
     * @param others members that are up, and where they are
     * @return what becomes of each key, newest first; on the thread that drives this
     */
    public List<KeyUse> keyUses(final NodeId self, final Map<NodeId, NodeAddress> others) {
        return KeyUsage.take(ring, peers, self, others, nowNs);
    }

    /** @return bytes of packets that wait for a proof */
    int heldBytes() {
        return unproven.heldBytes();
    }

    @Override
    public void await(final long timeoutNs) {
        if (waiting.isEmpty()) {
            inner().await(timeoutNs);
        }
    }

    @Override
    public void onSilence(final NodeAddress destination) {
        peers.onSilence(destination);
        inner().onSilence(destination);
    }

    @Override
    public void close() {
        isClosed = true;
        inner().close();
    }
}
