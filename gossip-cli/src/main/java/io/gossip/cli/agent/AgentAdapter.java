package io.gossip.cli.agent;

import io.gossip.ClusterView;
import io.gossip.Gossiper;
import io.gossip.InvalidValueException;
import io.gossip.KeyUse;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.NodeInfo;
import io.gossip.NodeStatus;
import io.gossip.NodeValue;
import io.gossip.StoreKey;
import io.gossip.Topic;
import io.gossip.cli.control.ControlException;
import io.gossip.cli.control.FieldReader;
import io.gossip.cli.control.FieldWriter;
import io.gossip.cli.control.Reply;
import io.gossip.cli.control.RequestHandler;
import io.gossip.cli.query.EntryRow;
import io.gossip.cli.query.ForgetRow;
import io.gossip.cli.query.KeyRow;
import io.gossip.cli.query.MemberRow;
import io.gossip.cli.query.ValueRow;
import io.gossip.cli.query.Verb;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;

/** Takes requests apart and lets the node answer. Any number of threads. */
public final class AgentAdapter implements RequestHandler {
    /** Longest that a ping or a departure takes, and then some. */
    private static final Duration LONG = Duration.ofSeconds(30);

    /** Fewer than the clients that are served at once, so that there is always room for a short request. */
    static final int MAX_LASTING = 16;

    private final Semaphore lasting = new Semaphore(MAX_LASTING);
    private final Gossiper gossiper;
    private final ClientListeners listeners;
    private final ClientWatches watches;
    private final ClientQueries questions;
    private final BooleanSupplier leave;
    private final Runnable end;

    /**
     * @param gossiper the node
     * @param leave says good-bye and answers whether all were told
     * @param end lets the process end
     */
    public AgentAdapter(final Gossiper gossiper, final BooleanSupplier leave, final Runnable end) {
        this.gossiper = gossiper;
        this.listeners = new ClientListeners(gossiper.messenger());
        this.watches = new ClientWatches(gossiper);
        this.questions = new ClientQueries(gossiper);
        this.leave = leave;
        this.end = end;
    }

    @Override
    public void handle(final FieldReader request, final Reply reply) throws IOException {
        switch (Verb.parse(request.text())) {
            case MEMBERS -> members(request, reply);
            case GET -> get(request, reply);
            case ENTRIES -> entries(request, reply);
            case SET -> set(request);
            case SET_EXPIRING -> setExpiring(request);
            case WATCH -> serveLasting(watches::serve, request, reply);
            case DELETE -> delete(request, reply);
            case PING -> ping(request, reply);
            case FORGET -> forget(request, reply);
            case KEYS -> keys(request, reply);
            case PUBLISH -> publish(request, reply);
            case LISTEN -> serveLasting(listeners::serve, request, reply);
            case ASK -> serveLasting(questions::serve, request, reply);
            case LEAVE -> leave(request, reply);
        }
    }

    /** Such clients may stay for hours. */
    private void serveLasting(final RequestHandler handler, final FieldReader request, final Reply reply)
            throws IOException {
        if (!lasting.tryAcquire()) {
            throw new ControlException(
                    "too many listen, watch and ask commands are running: stop one of them, limit=" + MAX_LASTING);
        }
        try {
            handler.handle(request, reply);
        } finally {
            lasting.release();
        }
    }

    private void members(final FieldReader request, final Reply reply) throws IOException {
        request.end();
        for (final ClusterView.Member member : gossiper.view().members().values()) {
            reply.row(row(member, gossiper.wireVersion(member.id())).toFields());
        }
    }

    private MemberRow row(final ClusterView.Member member, final OptionalInt wireVersion) {
        return new MemberRow(
                member.id(),
                member.status(),
                member.reportedStatus(),
                member.suspected(),
                member.address(),
                member.quorumMember() && !gossiper.moduleSupport().hasLeft(member.id()),
                member.incarnation().toString(),
                gossiper.moduleSupport().keysOf(member.id()).orElse(Set.of()).size(),
                member.since().toEpochMilli(),
                member.link().roundTrip().map(Duration::toNanos).orElse(MemberRow.UNKNOWN),
                member.link().state().name(),
                wireVersion.isPresent() ? wireVersion.getAsInt() : MemberRow.UNKNOWN);
    }

    private void get(final FieldReader request, final Reply reply) throws IOException {
        final String key = request.text();
        request.end();
        for (final NodeValue<byte[]> value : gossiper.storeKeyValue(key).values()) {
            if (value.value().isPresent()) {
                reply.row(new ValueRow(value.id(), value.status(), value.value().get()).toFields());
            }
        }
    }

    private void entries(final FieldReader request, final Reply reply) throws IOException {
        final long mostBytes = request.int64();
        request.end();
        final Map<NodeId, NodeInfo> infos = gossiper.localState();
        for (final ClusterView.Member member : gossiper.view().members().values()) {
            final NodeInfo info = infos.get(member.id());
            if (info != null) {
                for (final Map.Entry<String, NodeInfo.Entry> entry :
                        info.entries().entrySet()) {
                    final Optional<byte[]> value = entry.getValue().value();
                    if (value.isPresent()) {
                        final int length = (int) Math.max(0, Math.min(mostBytes, value.get().length));
                        final byte[] bytes = Arrays.copyOf(value.get(), length);
                        reply.row(new EntryRow(entry.getKey(), new ValueRow(member.id(), member.status(), bytes))
                                .toFields());
                    }
                }
            }
        }
    }

    private void set(final FieldReader request) {
        final StoreKey<byte[]> key = StoreKey.bytes(request.text());
        final byte[] value = request.bytes();
        request.end();
        gossiper.updateSelf(key, value);
    }

    private void setExpiring(final FieldReader request) {
        final StoreKey<byte[]> key = StoreKey.bytes(request.text());
        final byte[] value = request.bytes();
        final Duration ttl = Duration.ofMillis(request.int64());
        request.end();
        gossiper.updateSelf(key, value, ttl);
    }

    private void delete(final FieldReader request, final Reply reply) throws IOException {
        final StoreKey<byte[]> key = StoreKey.bytes(request.text());
        request.end();
        reply.row(new FieldWriter().flag(gossiper.removeSelf(key)));
    }

    private void ping(final FieldReader request, final Reply reply) throws IOException {
        final NodeId node = NodeId.of(request.text());
        final NodeAddress address = request.hasMore() ? NodeAddress.parse(request.text()) : known(node);
        request.end();
        reply.within(LONG);
        final Duration roundTrip = gossiper.ping(node, address);
        reply.row(new FieldWriter().int64(roundTrip.toNanos()));
    }

    private NodeAddress known(final NodeId node) {
        return Optional.ofNullable(gossiper.view().members().get(node))
                .flatMap(ClusterView.Member::address)
                .orElseThrow(() ->
                        new InvalidValueException("not a known node, give its address as well, nodeId='" + node + "'"));
    }

    private void forget(final FieldReader request, final Reply reply) throws IOException {
        final NodeId node = NodeId.of(request.text());
        request.end();
        final boolean wasKnown = gossiper.forget(node);
        reply.row(ForgetRow.of(wasKnown, gossiper.view().quorum()).toFields());
    }

    private void keys(final FieldReader request, final Reply reply) throws IOException {
        request.end();
        final long members = gossiper.view().members().values().stream()
                .filter(member -> member.status() == NodeStatus.UP)
                .count();
        for (final KeyUse use : gossiper.keys().uses()) {
            reply.row(KeyRow.of(use, (int) members).toFields());
        }
    }

    private void publish(final FieldReader request, final Reply reply) throws IOException {
        final Topic<byte[]> topic = Topic.bytes(request.text());
        final byte[] value = request.bytes();
        request.end();
        reply.row(new FieldWriter().int64(gossiper.messenger().publish(topic, value)));
    }

    private void leave(final FieldReader request, final Reply reply) throws IOException {
        request.end();
        reply.within(LONG);
        reply.afterwards(end);
        reply.row(new FieldWriter().flag(leave.getAsBoolean()));
    }
}
