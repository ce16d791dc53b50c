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
 * One member as a state machine: SWIM as memberlist does it. Time, in nanoseconds from 0 on, randomness and the network are passed in, so it
 * runs the same in production and in a test. One thread drives it: it hands in what has arrived first and calls {@link #run} then, by
 * {@link #deadlineNs} at the latest.
 */
public final class SwimNode {
    private static final int GOSSIP_ROUNDS_BEFORE_LEAVING = 3;
    private static final byte[] NO_ANSWER = {};

    private final SwimSettings settings;
    private final Codecs codecs;
    private final Layer layer;
    private final SwimMemberTable table;
    private final BroadcastQueue news = new BroadcastQueue();
    private final SwimMembership membership;
    private final SwimOutbox outbox;
    private final SwimProber prober;
    private final Relays relays;
    private final StateExchange exchange;
    private final Map<Verdict, Long> received = new EnumMap<>(Verdict.class);
    private long nextGossipNs;
    private long wakeNs = Long.MAX_VALUE;
    private long leaveNs = Long.MAX_VALUE;
    private long endNs = Long.MAX_VALUE;

    /**
     * @param name the own one, unique in the cluster
     * @param random decides who is asked and told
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
        membership = new SwimMembership(settings, table, news, health, layer);
        outbox = new SwimOutbox(settings, codecs, network, table, news);
        prober = new SwimProber(settings, table, membership, health, outbox);
        relays = new Relays(settings, table.self(), outbox);
        exchange = new StateExchange(settings, table, membership, outbox, layer);
    }

    /** @param endpoint where the others reach this member */
    public void start(final SwimEndpoint endpoint, final long nowNs) {
        layer.onStart(this);
        membership.announce(endpoint, nowNs);
        prober.start(nowNs);
        exchange.start(nowNs);
        wakeNs = deadlineNs();
    }

    /**
     * Asks a member to let this one in.
     *
     * @param onEnd hears how it has answered
     */
    public void join(final SwimEndpoint seed, final long nowNs, final Consumer<JoinAnswer> onEnd) {
        exchange.begin(seed, true, nowNs, onEnd);
    }

    /** Tells all others what this member's layer says of it now. */
    public void announce(final long nowNs) {
        membership.announce(table.self().endpoint(), nowNs);
    }

    /** Begins to leave; {@link #isOver} says when the others know. */
    public void leave(final long nowNs) {
        if (leaveNs != Long.MAX_VALUE) {
            return;
        }
        layer.onLeaving();
        leaveNs = nowNs + (news.isEmpty() ? 0 : GOSSIP_ROUNDS_BEFORE_LEAVING * settings.gossipIntervalNs());
    }

    /** @return whether this member has left and may stop */
    public boolean isOver(final long nowNs) {
        return nowNs >= endNs;
    }

    /** Ends, after it has left or without a good-bye. */
    public void stop() {
        layer.onStop();
    }

    /** @return the members that are known, also those that are gone; live, for the driving thread */
    public Collection<SwimMember> members() {
        return table.all();
    }

    /** @return rises with whatever is held of members */
    public long changes() {
        return table.changes();
    }

    /** Says that the layer above thinks otherwise of a member. */
    public void changed() {
        table.changed();
    }

    /** @return the member, or null */
    public SwimMember member(final String name) {
        return table.get(name);
    }

    public SwimMember self() {
        return table.self();
    }

    public SwimKeyRing keys() {
        return codecs.envelope().keys();
    }

    /** Encrypts and decrypts with other keys from now on. */
    public void useKeys(final SwimKeyRing keys) {
        codecs.envelope().useKeys(keys);
    }

    /** @return how many packets and requests had this end */
    public long received(final Verdict verdict) {
        return received.getOrDefault(verdict, 0L);
    }

    /**
     * Tells a message of the layer above to all members.
     *
     * @param topic a newer message of the same takes its place; empty for none
     */
    public void broadcast(final String topic, final Bytes body) {
        news.add(topic, MessageCodec.encode(new User(body)));
    }

    /** @return whether a message of the layer above fits into a packet, as {@link #broadcast} needs it */
    public boolean fits(final Bytes body) {
        return outbox.fits(MessageCodec.encode(new User(body)));
    }

    /** Sends a message of the layer above to one member, over a connection if it is long. */
    public void send(final SwimEndpoint to, final Bytes body) {
        final User message = new User(body);
        if (fits(body)) {
            outbox.send(to, message);
        } else {
            outbox.exchange(to, message, settings.probeIntervalNs(), (answer, nowNs) -> {});
        }
    }

    /** Takes a packet, whatever is in it. */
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

    /** Whoever asks for another at this address asks for one that was here before. */
    private boolean isForThis(final Ping ping) {
        return ping.node().isEmpty() || ping.node().equals(table.self().name());
    }

    /**
     * Takes a request over a connection, whatever is in it.
     *
     * @return what to answer; nothing to close the connection
     */
    public byte[] onRequest(final byte[] request, final int length, final long nowNs) {
        final StreamCodec.Reception reception = codecs.streams().decode(request, length, true);
        count(reception.verdict());
        if (reception.message() instanceof final PushPull state) {
            final byte[] answer = codecs.streams().encode(exchange.localState(state.join(), nowNs), false);
            if (exchange.merge(state, nowNs) != null) {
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

    /** @return when to call {@link #run} at the latest; may be over */
    public long deadlineNs() {
        long deadlineNs = Math.min(prober.deadlineNs(), relays.deadlineNs());
        deadlineNs = Math.min(deadlineNs, Math.min(membership.deadlineNs(), exchange.deadlineNs()));
        deadlineNs = Math.min(deadlineNs, endNs == Long.MAX_VALUE ? leaveNs : endNs);
        deadlineNs = Math.min(deadlineNs, layer.deadlineNs());
        return news.isEmpty() ? deadlineNs : Math.min(deadlineNs, nextGossipNs);
    }

    /** Does what is due. */
    public void run(final long nowNs) {
        if (nowNs - wakeNs > settings.probeTimeoutNs()) {
            excuse(nowNs);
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
        if (nowNs >= nextGossipNs && !news.isEmpty()) {
            nextGossipNs = nowNs + settings.gossipIntervalNs();
            table.choose(SwimSettings.FAN_OUT, member -> !member.isGoneForGood(nowNs))
                    .forEach(outbox::send);
        }
        wakeNs = deadlineNs();
    }

    /** This process stood still: it blames nobody for that, and denies at once what others must have thought of it. */
    private void excuse(final long nowNs) {
        final long lateNs = nowNs - wakeNs;
        prober.abandon();
        membership.postpone(lateNs);
        if (lateNs > settings.shortestSuspicionNs(table.present()) && leaveNs == Long.MAX_VALUE) {
            announce(nowNs);
        }
    }
}
