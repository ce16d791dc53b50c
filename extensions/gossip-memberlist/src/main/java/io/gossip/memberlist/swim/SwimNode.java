package io.gossip.memberlist.swim;

import io.gossip.memberlist.wire.Bytes;
import io.gossip.memberlist.wire.Codecs;
import io.gossip.memberlist.wire.MessageCodec;
import io.gossip.memberlist.wire.StreamCodec;
import io.gossip.memberlist.wire.SwimEndpoint;
import io.gossip.memberlist.wire.SwimKeyRing;
import io.gossip.memberlist.wire.SwimMessage;
import io.gossip.memberlist.wire.SwimMessage.Ack;
import io.gossip.memberlist.wire.SwimMessage.Alive;
import io.gossip.memberlist.wire.SwimMessage.Dead;
import io.gossip.memberlist.wire.SwimMessage.IndirectPing;
import io.gossip.memberlist.wire.SwimMessage.Nack;
import io.gossip.memberlist.wire.SwimMessage.Ping;
import io.gossip.memberlist.wire.SwimMessage.PushPull;
import io.gossip.memberlist.wire.SwimMessage.Suspect;
import io.gossip.memberlist.wire.SwimMessage.User;
import io.gossip.memberlist.wire.Verdict;
import java.util.Collection;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * The SWIM state machine of one member, compatible with memberlist. Time, randomness and the network are passed in, so tests run the
 * production code. Times are non-negative nanoseconds. A single thread first passes in received data, and then calls {@link #run} no
 * later than {@link #deadlineNs}.
 */
public final class SwimNode {
    private static final int GOSSIP_ROUNDS_BEFORE_LEAVING = 3;
    private static final byte[] NO_ANSWER = {};

    private final SwimSettings settings;
    private final Codecs codecs;
    private final Layer layer;
    private final SwimMemberTable table;
    private final BroadcastQueue broadcasts = new BroadcastQueue();
    private final SwimMembership membership;
    private final SwimOutbox outbox;
    private final SwimProber prober;
    private final IndirectProbes relays;
    private final StateExchange exchange;
    private final Map<Verdict, Long> received = new EnumMap<>(Verdict.class);
    private long nextGossipNs;
    private long wakeNs = Long.MAX_VALUE;
    private long leaveNs = Long.MAX_VALUE;
    private long endNs = Long.MAX_VALUE;

    /**
     * Creates a node.
     *
     * @param name the member's name, unique in the cluster
     * @param random selects the targets of probes and gossip
     */
    public SwimNode(
            final String name,
            final SwimSettings settings,
            final Codecs codecs,
            final Network network,
            final Layer layer,
            final RandomGenerator random) {
        this.settings = settings;
        this.codecs = codecs;
        this.layer = layer;
        final HealthScore health = new HealthScore();
        table = new SwimMemberTable(name, random);
        membership = new SwimMembership(settings, table, broadcasts, health, layer);
        outbox = new SwimOutbox(settings, codecs, network, table, broadcasts);
        prober = new SwimProber(settings, table, membership, health, outbox);
        relays = new IndirectProbes(settings, table.self(), outbox);
        exchange = new StateExchange(settings, table, membership, outbox, layer);
    }

    /** Starts the node with the given advertised address. */
    public void start(final SwimEndpoint endpoint, final long nowNs) {
        layer.onStart(this);
        membership.announce(endpoint, nowNs);
        prober.start(nowNs);
        exchange.start(nowNs);
        wakeNs = deadlineNs();
    }

    /**
     * Joins through a seed.
     *
     * @param onEnd receives the result
     * @param onUnlisted runs a few seconds after an accepted join if the seed does not list this member
     */
    public void join(
            final SwimEndpoint seed, final long nowNs, final Consumer<JoinAnswer> onEnd, final Runnable onUnlisted) {
        exchange.join(seed, nowNs, onEnd, onUnlisted);
    }

    /** Broadcasts the layer's current metadata. */
    public void announce(final long nowNs) {
        membership.announce(table.self().endpoint(), nowNs);
    }

    /** Starts a graceful leave. {@link #isOver} reports its end. */
    public void leave(final long nowNs) {
        if (leaveNs != Long.MAX_VALUE) {
            return;
        }
        layer.onLeaving();
        leaveNs = nowNs + (broadcasts.isEmpty() ? 0 : GOSSIP_ROUNDS_BEFORE_LEAVING * settings.gossipIntervalNs());
    }

    /** Returns whether this member has left and may stop. */
    public boolean isOver(final long nowNs) {
        return nowNs >= endNs;
    }

    /** Stops the node, whether or not it has left. */
    public void stop() {
        layer.onStop();
    }

    /** Returns a live view of all known members, including those that have failed or left. */
    public Collection<SwimMember> members() {
        return table.all();
    }

    /** Returns a number that increases with every change of a member. */
    public long changes() {
        return table.changes();
    }

    /** Records that the layer's state of a member has changed. */
    public void changed() {
        table.changed();
    }

    /** Returns the member, or null if it is unknown. */
    public SwimMember member(final String name) {
        return table.get(name);
    }

    public SwimMember self() {
        return table.self();
    }

    public SwimKeyRing keys() {
        return codecs.envelope().keys();
    }

    /** Replaces the encryption keys. */
    public void useKeys(final SwimKeyRing keys) {
        codecs.envelope().useKeys(keys);
    }

    /** Returns the number of received packets and requests with the given verdict. */
    public long received(final Verdict verdict) {
        return received.getOrDefault(verdict, 0L);
    }

    /** Queues a user message for gossip. It replaces an older one with the same topic, unless the topic is empty. */
    public void broadcast(final String topic, final Bytes body) {
        broadcasts.add(topic, MessageCodec.encode(new User(body)));
    }

    /** Returns whether a user message fits into a packet, which {@link #broadcast} requires. */
    public boolean fits(final Bytes body) {
        return outbox.fits(MessageCodec.encode(new User(body)));
    }

    /** Sends a user message to one member, over TCP if it does not fit into a packet. */
    public void send(final SwimEndpoint to, final Bytes body) {
        final User message = new User(body);
        if (fits(body)) {
            outbox.send(to, message);
        } else {
            outbox.exchange(to, message, settings.probeIntervalNs(), (answer, nowNs) -> {});
        }
    }

    /** Handles a packet, which may contain any bytes. */
    public void onPacket(final byte[] packet, final int length, final SwimEndpoint from, final long nowNs) {
        count(codecs.packets().decode(packet, length, message -> onMessage(message, from, nowNs)));
    }

    private void count(final Verdict verdict) {
        received.merge(verdict, 1L, Long::sum);
    }

    private void onMessage(final SwimMessage message, final SwimEndpoint from, final long nowNs) {
        if (message instanceof final Ping ping) {
            if (isForThis(ping)) {
                outbox.send(ping.source().isUsable() ? ping.source() : from, new Ack(ping.sequence(), Bytes.EMPTY));
            }
        } else if (message instanceof final Ack ack) {
            prober.onAck(ack);
            relays.onAck(ack);
        } else if (message instanceof final Nack nack) {
            prober.onNack(nack);
        } else if (message instanceof final IndirectPing ping) {
            relays.onIndirectPing(ping, ping.source().isUsable() ? ping.source() : from, nowNs);
        } else if (message instanceof final Alive alive) {
            membership.onAlive(alive, nowNs);
        } else if (message instanceof final Suspect suspect) {
            membership.onSuspect(suspect, nowNs);
        } else if (message instanceof final Dead dead) {
            membership.onDead(dead, nowNs);
        } else if (message instanceof final User user) {
            layer.onMessage(user.body(), nowNs);
        }
    }

    /** A ping with another name is meant for a previous member at this address. */
    private boolean isForThis(final Ping ping) {
        return ping.node().isEmpty() || ping.node().equals(table.self().name());
    }

    /** Handles a stream request, which may contain any bytes. Returns the response, or an empty array to close the connection. */
    public byte[] onRequest(final byte[] request, final int length, final long nowNs) {
        final StreamCodec.Reception reception = codecs.streams().decode(request, length, true);
        count(reception.verdict());
        if (reception.message() instanceof final PushPull state) {
            final byte[] answer = codecs.streams().encode(exchange.localState(state.join(), nowNs), false);
            if (exchange.merge(state, false, nowNs) != null) {
                count(Verdict.OTHER_CLUSTER);
            }
            return answer;
        }
        if (reception.message() instanceof final Ping ping && isForThis(ping)) {
            return codecs.streams().encode(new Ack(ping.sequence(), Bytes.EMPTY), false);
        }
        if (reception.message() instanceof final User user) {
            layer.onMessage(user.body(), nowNs);
        }
        return NO_ANSWER;
    }

    /** Returns the latest time at which {@link #run} must be called, which may be in the past. */
    public long deadlineNs() {
        long deadlineNs = Math.min(prober.deadlineNs(), relays.deadlineNs());
        deadlineNs = Math.min(deadlineNs, Math.min(membership.deadlineNs(), exchange.deadlineNs()));
        deadlineNs = Math.min(deadlineNs, endNs == Long.MAX_VALUE ? leaveNs : endNs);
        deadlineNs = Math.min(deadlineNs, layer.deadlineNs());
        return broadcasts.isEmpty() ? deadlineNs : Math.min(deadlineNs, nextGossipNs);
    }

    /** Runs the timers that are due. */
    public void run(final long nowNs) {
        if (nowNs - wakeNs > settings.probeTimeoutNs()) {
            onPause(nowNs);
        }
        membership.run(nowNs);
        prober.run(nowNs);
        relays.run(nowNs);
        exchange.run(nowNs);
        layer.run(nowNs);
        if (nowNs >= leaveNs && endNs == Long.MAX_VALUE) {
            membership.leave(nowNs);
            endNs = nowNs + (table.present() == 0 ? 0 : SwimSettings.FAREWELL_NS);
        }
        if (nowNs >= nextGossipNs && !broadcasts.isEmpty()) {
            nextGossipNs = nowNs + settings.gossipIntervalNs();
            table.choose(SwimSettings.FAN_OUT, member -> !member.isGoneForGood(nowNs) && !layer.isRemoved(member))
                    .forEach(outbox::send);
        }
        wakeNs = deadlineNs();
    }

    /** Recovers from a pause of this process: suspects no peer because of it, and refutes any likely suspicion in advance. */
    private void onPause(final long nowNs) {
        final long lateNs = nowNs - wakeNs;
        prober.abandon();
        membership.postpone(lateNs);
        if (lateNs > settings.shortestSuspicionNs(table.present()) && leaveNs == Long.MAX_VALUE) {
            announce(nowNs);
        }
    }
}
