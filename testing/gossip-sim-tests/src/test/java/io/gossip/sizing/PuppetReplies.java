package io.gossip.sizing;

import io.gossip.Incarnation;
import io.gossip.NodeStatus;
import io.gossip.core.probe.PingKind;
import io.gossip.core.wire.DeclarationMessage;
import io.gossip.core.wire.DigestKind;
import io.gossip.core.wire.JoinReply;
import io.gossip.core.wire.JoinRequest;
import io.gossip.core.wire.JoinVerdict;
import io.gossip.core.wire.MemberClaim;
import io.gossip.core.wire.MemberState;
import io.gossip.core.wire.MessageHandler;
import io.gossip.core.wire.PacketOrigin;
import io.gossip.core.wire.sbe.AckDecoder;
import io.gossip.core.wire.sbe.DigestDecoder;
import io.gossip.core.wire.sbe.LetterDecoder;
import io.gossip.core.wire.sbe.NackDecoder;
import io.gossip.core.wire.sbe.PartDecoder;
import io.gossip.core.wire.sbe.PingDecoder;
import io.gossip.core.wire.sbe.PingRequestDecoder;
import io.gossip.core.wire.sbe.RumorIdsDecoder;
import io.gossip.core.wire.sbe.ShareDecoder;
import io.gossip.core.wire.sbe.SketchDecoder;
import io.gossip.core.wire.sbe.SyncDecoder;
import io.gossip.core.wire.sbe.TakenDecoder;
import io.gossip.core.wire.sbe.ZoneShareDecoder;
import io.gossip.spi.Lane;
import io.gossip.store.ChunkSource;
import io.gossip.store.OwnerDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Answers one packet of the real node on behalf of a puppet. Puppets do not probe or gossip by themselves. Instead, each probe and each
 * membership update of the node comes back from a random member, so that the node receives as many as it sends.
 */
final class PuppetReplies implements MessageHandler {
    /** Stands for any hash that differs from the node's. */
    private static final long OTHER_HASH = 7;

    private final Puppets puppets;
    private final Puppet self;
    private final List<MemberClaim> claims = new ArrayList<>();
    private boolean isProbe;

    PuppetReplies(final Puppets puppets, final Puppet self) {
        this.puppets = puppets;
        this.self = self;
    }

    /** Called after the packet's last message. */
    void onEnd(final Lane lane) {
        if (lane == Lane.BEST_EFFORT) {
            final Puppet other = puppets.anyUp();
            puppets.send(other, lane, packet -> {
                if (isProbe) {
                    packet.tryPing(
                            PingKind.PROBE.number(1),
                            Puppets.HASH.of(puppets.node.id()),
                            other.incarnation(),
                            other.version,
                            rootHash(),
                            NodeStatus.UP.code());
                }
                claims.forEach(packet::tryMember);
            });
        }
    }

    private boolean isMissing(final Puppet puppet) {
        final OwnerDigest held = new OwnerDigest();
        return puppet.isUp
                && puppets.node.node().replica().visible(puppet.hash, held)
                && (held.counter() != puppet.counter || held.frontier() < puppet.version);
    }

    /** The puppets agree with the node's replica as soon as it has all records. */
    private long rootHash() {
        return puppets.all.stream().anyMatch(this::isMissing)
                ? OTHER_HASH
                : puppets.node.node().rootHash();
    }

    private void sendMissing(final Predicate<Puppet> isWanted) {
        puppets.send(self, Lane.RELIABLE, packet -> {
            for (final Puppet puppet : puppets.all) {
                if (isWanted.test(puppet) && isMissing(puppet)) {
                    puppet.tryWrite(packet.chunkSink(), true, 0);
                }
            }
        });
    }

    private void sendMissing(final long fromPrefix, final long toPrefix) {
        sendMissing(puppet -> puppet.hash >>> Integer.SIZE >= fromPrefix && puppet.hash >>> Integer.SIZE <= toPrefix);
    }

    private void sendAck(final Lane lane, final int sequence) {
        puppets.send(
                self,
                lane,
                packet -> packet.tryAck(sequence, self.incarnation(), self.version, rootHash(), NodeStatus.UP));
    }

    private void acknowledge(final long token) {
        puppets.send(self, Lane.BEST_EFFORT, packet -> packet.tryTaken(new int[] {(int) token}, 1));
    }

    @Override
    public void onPing(final PacketOrigin from, final PingDecoder ping) {
        sendAck(from.lane(), (int) ping.sequence());
        isProbe = PingKind.of((int) ping.sequence()) == PingKind.PROBE;
    }

    @Override
    public void onPingRequest(final PacketOrigin from, final PingRequestDecoder request) {
        final Puppet target = puppets.find(request.target());
        if (target != null && target.isUp) {
            sendAck(Lane.BEST_EFFORT, (int) request.sequence());
        } else {
            puppets.send(self, Lane.BEST_EFFORT, packet -> packet.tryNack((int) request.sequence()));
        }
    }

    @Override
    public void onMember(final PacketOrigin from, final MemberClaim claim) {
        if (puppets.find(claim.idHash()) != null) {
            claims.add(claim);
        }
    }

    @Override
    public void onJoin(final PacketOrigin from, final JoinRequest join) {
        puppets.send(self, Lane.RELIABLE, packet -> {
            packet.tryJoinReply(new JoinReply(join.attempt(), JoinVerdict.ACCEPTED, Incarnation.NONE, 0));
            packet.tryMember(self.claim(MemberState.ALIVE, 0, false));
            for (final Puppet puppet : puppets.all) {
                if (puppet.isUp) {
                    packet.tryMember(puppet.claim(MemberState.ALIVE, 0, true));
                }
            }
            packet.trySync(true, OTHER_HASH);
        });
    }

    @Override
    public void onDigest(final PacketOrigin from, final DigestDecoder digest) {
        if (digest.kind() == DigestKind.OFFER.code()) {
            sendMissing(digest.rangeFrom(), digest.rangeTo());
            return;
        }
        digest.rows().forEach(row -> {});
        final List<Long> owners = new ArrayList<>();
        digest.entries().forEach(entry -> owners.add(entry.owner()));
        sendMissing(puppet -> owners.contains(puppet.hash));
    }

    @Override
    public void onSketch(final PacketOrigin from, final SketchDecoder sketch) {
        sendMissing(sketch.rangeFrom(), sketch.rangeTo());
    }

    @Override
    public void onShare(final PacketOrigin from, final ShareDecoder share) {
        acknowledge(share.token());
    }

    @Override
    public void onZoneShare(final PacketOrigin from, final ZoneShareDecoder share) {
        acknowledge(share.token());
    }

    // Puppets ignore the other messages.

    @Override
    public void onAck(final PacketOrigin from, final AckDecoder ack) {}

    @Override
    public void onNack(final PacketOrigin from, final NackDecoder nack) {}

    @Override
    public void onJoinReply(final PacketOrigin from, final JoinReply reply) {}

    @Override
    public void onSync(final PacketOrigin from, final SyncDecoder sync) {}

    @Override
    public void onChunk(final PacketOrigin from, final ChunkSource chunk) {}

    @Override
    public void onRumorIds(final PacketOrigin from, final RumorIdsDecoder ids) {}

    @Override
    public void onTaken(final PacketOrigin from, final TakenDecoder taken) {}

    @Override
    public void onLetter(final PacketOrigin from, final LetterDecoder letter) {}

    @Override
    public void onPart(final PacketOrigin from, final PartDecoder part) {}

    @Override
    public void onDeclaration(final PacketOrigin from, final DeclarationMessage message) {}

    @Override
    public void onForeignJoin(final PacketOrigin from, final JoinRequest join) {}

    @Override
    public void onForeignJoinReply(final PacketOrigin from, final JoinReply reply) {}
}
