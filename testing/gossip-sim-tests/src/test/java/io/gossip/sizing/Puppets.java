package io.gossip.sizing;

import io.gossip.core.counters.NodeCounters;
import io.gossip.core.wire.MemberClaim;
import io.gossip.core.wire.MemberState;
import io.gossip.core.wire.NodeIdCache;
import io.gossip.core.wire.PacketDecoder;
import io.gossip.core.wire.PacketEncoder;
import io.gossip.core.wire.PacketRoom;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.VirtualTransport;
import io.gossip.spi.Lane;
import io.gossip.spi.NioBuffer;
import io.gossip.store.ChunkFlags;
import io.gossip.store.KeyedHash;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;

/** The scripted peers of one real node: their sockets, and the packets that a test makes them send. {@link PuppetReplies} answers the node. */
final class Puppets {
    static final KeyedHash HASH = KeyedHash.of("virtual", "v1");

    private static final int DATAGRAM_LENGTH = 1_400;
    private static final int STREAM_LENGTH = 1 << 20;
    /** The low bits of a broadcast's token are flags. */
    private static final int TOKEN_STEP = 16;

    final List<Puppet> all = new ArrayList<>();
    final VirtualNode node;

    private final Map<Long, Puppet> byHash = new HashMap<>();
    private final Map<Puppet, VirtualTransport> sockets = new HashMap<>();
    private final VirtualCluster cluster;
    private final Random random = new Random(1);
    private final PacketRoom room = PacketRoom.shared(NioBuffer::allocate);
    private final PacketDecoder decoder =
            new PacketDecoder(new NodeIdCache(HASH, 16), HASH.clusterHash(), new NodeCounters());
    private boolean hasRun;
    private int token;

    /** Creates all members except the real node. */
    Puppets(final VirtualCluster cluster, final VirtualNode node, final int members, final int shardsEach) {
        this.cluster = cluster;
        this.node = node;
        for (int i = 0; i < members - 1; i++) {
            final Puppet puppet = new Puppet(i, members, shardsEach, HASH);
            all.add(puppet);
            byHash.put(puppet.hash, puppet);
            open(puppet);
        }
    }

    private void open(final Puppet puppet) {
        final VirtualTransport socket = cluster.network().open(puppet.address);
        sockets.put(puppet, socket);
        socket.onReady(() -> {
            hasRun = true;
            socket.poll(
                    (lane, source, packet, offset, length) -> {
                        final PuppetReplies replies = new PuppetReplies(this, puppet);
                        decoder.decode(lane, source, packet, offset, length, replies);
                        replies.onEnd(lane);
                    },
                    Integer.MAX_VALUE);
        });
    }

    /** Returns whether a puppet has handled packets since the last call. */
    boolean pollHasRun() {
        final boolean result = hasRun;
        hasRun = false;
        return result;
    }

    /** Returns the puppet with this hash, or null. */
    Puppet find(final long hash) {
        return byHash.get(hash);
    }

    Puppet anyUp() {
        while (true) {
            final Puppet puppet = all.get(random.nextInt(all.size()));
            if (puppet.isUp) {
                return puppet;
            }
        }
    }

    /** Sends the real node a packet, unless it stays empty. */
    void send(final Puppet sender, final Lane lane, final Consumer<PacketEncoder> content) {
        final int capacity = lane == Lane.RELIABLE ? STREAM_LENGTH : DATAGRAM_LENGTH;
        final PacketEncoder packet = new PacketEncoder(HASH.clusterHash(), sender.hash, capacity, room);
        content.accept(packet);
        if (!packet.isEmpty()) {
            sockets.get(sender).send(lane, node.address(), packet.buffer(), 0, packet.end());
        }
    }

    /** A random member changes its load. */
    void write() {
        final Puppet writer = anyUp();
        writer.version++;
        send(anyUp(), Lane.BEST_EFFORT, packet -> addBroadcast(packet, writer, false));
    }

    /** Kills a member, which another then accuses. */
    void kill(final Puppet puppet) {
        puppet.isUp = false;
        sockets.get(puppet).close();
        gossip(puppet.claim(MemberState.SUSPECT, anyUp().hash, false));
    }

    /** Another member declares a killed one dead. */
    void declareDead(final Puppet puppet) {
        gossip(puppet.claim(MemberState.DEAD, anyUp().hash, false));
    }

    /** Stops a member, which announces that it has left. */
    void stop(final Puppet puppet) {
        puppet.isUp = false;
        sockets.get(puppet).close();
        gossip(puppet.claim(MemberState.LEFT, 0, false));
    }

    /** Starts a member again, which announces itself and then broadcasts its record. */
    void restart(final Puppet puppet) {
        puppet.restart();
        open(puppet);
        send(puppet, Lane.BEST_EFFORT, packet -> {
            packet.tryMember(puppet.claim(MemberState.ALIVE, 0, false));
            addBroadcast(packet, puppet, true);
        });
    }

    private void gossip(final MemberClaim claim) {
        send(anyUp(), Lane.BEST_EFFORT, packet -> packet.tryMember(claim));
    }

    /** The range holds only the real node, which is therefore a leaf of the broadcast tree. */
    private void addBroadcast(final PacketEncoder packet, final Puppet owner, final boolean isWhole) {
        final long target = HASH.of(node.id());
        token += TOKEN_STEP;
        packet.tryShare(target, target, token);
        owner.tryWrite(packet.chunkSink(), isWhole, ChunkFlags.RUMOR);
    }
}
