package io.gossip.hostile;

import io.gossip.Generation;
import io.gossip.Incarnation;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.core.wire.DigestKind;
import io.gossip.core.wire.JoinReply;
import io.gossip.core.wire.JoinRequest;
import io.gossip.core.wire.JoinVerdict;
import io.gossip.core.wire.MemberClaim;
import io.gossip.core.wire.MemberState;
import io.gossip.core.wire.PacketEncoder;
import io.gossip.core.wire.Sketch;
import io.gossip.store.KeyedHash;
import io.gossip.store.OwnerDigest;

/**
 * One message that is well-formed and may be a lie, said a few times in a row.
 *
 * @param kind of message
 * @param about whom
 * @param life in which life, seen from the one that is true
 * @param state in which state, of a claim
 * @param times how often
 */
record Statement(Kind kind, NodeId about, Life life, MemberState state, int times) {
    static final KeyedHash HASH = KeyedHash.of("default", "v1");

    /** Counters so far above what is known are not believed. */
    private static final long BEYOND_BELIEF = 1L << 48;

    enum Kind {
        CLAIM,
        ACK,
        PING,
        PING_REQUEST,
        NACK,
        JOIN,
        JOIN_REPLY,
        SYNC,
        OFFER,
        PULL,
        CHUNK,
        RUMOR_ID,
        SKETCH
    }

    enum Life {
        TRUE,
        REFUTED,
        PAST,
        NEXT,
        /** Another one each time, by the largest step that is believed. */
        RISING;

        Incarnation of(final Generation real, final int time) {
            return switch (this) {
                case TRUE -> new Incarnation(real, 0);
                case REFUTED -> new Incarnation(real, 1 + time);
                case PAST -> new Incarnation(new Generation(real.counter() - 1, 1), 0);
                case NEXT -> new Incarnation(new Generation(real.counter() + 1, 1), 0);
                case RISING -> new Incarnation(new Generation(real.counter() + time * BEYOND_BELIEF, 1), 0);
            };
        }
    }

    /** @param real the life that whom it is about really lives */
    void addTo(final PacketEncoder packet, final Generation real) {
        for (int time = 1; time <= times; time++) {
            add(packet, life.of(real, time), time);
        }
    }

    private void add(final PacketEncoder packet, final Incarnation inc, final int time) {
        final long hash = HASH.of(about);
        final NodeAddress address = new NodeAddress(about.value(), 7_946);
        switch (kind) {
            case CLAIM -> packet.tryMember(new MemberClaim(state, about, hash, address, inc, 0, false));
            case ACK -> packet.tryAck(time, inc, 1, time, NodeStatus.UP);
            case PING -> packet.tryPing(time, HASH.of(Wiretap.VICTIM), inc, 1, time, NodeStatus.UP.code());
            case PING_REQUEST -> packet.tryPingRequest(time, hash, 1_000);
            case NACK -> packet.tryNack(time);
            case JOIN -> packet.tryJoin(new JoinRequest(time, about, address, inc, 1, "default", "v1"));
            case JOIN_REPLY -> packet.tryJoinReply(new JoinReply(time, JoinVerdict.OUTBID, inc, 1));
            case SYNC -> packet.trySync(true, time);
            case OFFER, PULL -> addDigest(packet, hash);
            case CHUNK -> addChunk(packet, hash, inc.generation());
            case RUMOR_ID -> addRumorId(packet, hash, inc.generation(), time);
            case SKETCH -> addSketch(packet, hash, time);
        }
    }

    private void addDigest(final PacketEncoder packet, final long hash) {
        if (packet.tryBeginDigest(kind == Kind.PULL ? DigestKind.PULL : DigestKind.OFFER, 0, 1, 1)) {
            packet.tryDigestEntry(new OwnerDigest().setNothing(hash));
            packet.endDigest(-1);
        }
    }

    private static void addChunk(final PacketEncoder packet, final long hash, final Generation life) {
        if (packet.chunkSink().tryBegin(hash, life.counter(), life.nonce(), 0, 0, 0, 0)) {
            packet.chunkSink().end(0);
        }
    }

    private static void addRumorId(final PacketEncoder packet, final long hash, final Generation life, final int low) {
        if (packet.tryBeginRumorIds()) {
            packet.tryRumorId(hash, HASH.ofLife(life.counter(), life.nonce()), low);
            packet.endRumorIds();
        }
    }

    private static void addSketch(final PacketEncoder packet, final long hash, final int versionLow) {
        final Sketch sketch = new Sketch(HASH);
        sketch.clear(4);
        sketch.add(hash, versionLow);
        packet.trySketch(0, -1, 1, sketch);
    }
}
