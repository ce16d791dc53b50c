package io.gossip.cli.query;

import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.cli.control.ControlClient;
import io.gossip.cli.control.ControlException;
import io.gossip.cli.control.FieldReader;
import io.gossip.cli.control.FieldWriter;
import java.net.ConnectException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A running agent. Each call is a connection and a request of its own, blocks until the answer is there, and fails with
 * a {@link ControlException} in words when the agent could not do it, has ended, or does not answer within 5 seconds (30
 * for {@link #ping}, {@link #listen} and {@link #leave}). Any thread.
 */
public final class AgentProxy {
    private static final Duration USUAL = Duration.ofSeconds(5);
    private static final Duration LONG = Duration.ofSeconds(30);

    private final Path socket;

    /** @param socket where the agent listens */
    public AgentProxy(final Path socket) {
        this.socket = socket;
    }

    /** @return the nodes it shows, by id; itself included */
    public List<MemberRow> members() {
        return ask(Verb.MEMBERS, new FieldWriter(), MemberRow::fromFields, USUAL);
    }

    /**
     * @param key the key
     * @return its value of each node that has one, by id of the node
     */
    public List<ValueRow> get(final String key) {
        return ask(Verb.GET, new FieldWriter().text(key), ValueRow::fromFields, USUAL);
    }

    /** {@return all values of all nodes, by id of the node and then by key} */
    public List<EntryRow> entries() {
        return ask(Verb.ENTRIES, new FieldWriter().int64(Integer.MAX_VALUE), EntryRow::fromFields, USUAL);
    }

    /**
     * For a first look.
     *
     * @param mostBytes of each value
     * @return how all values of all nodes begin, in the same order; none when the agent is of an earlier release
     */
    public List<EntryRow> beginnings(final int mostBytes) {
        final List<EntryRow> rows = new ArrayList<>();
        talk(client -> {
            if (Verb.ENTRIES.isKnownTo(client.requests())) {
                final FieldWriter request = request(client, Verb.ENTRIES, new FieldWriter().int64(mostBytes));
                rows.addAll(client.ask(request, EntryRow::fromFields, USUAL));
            }
        });
        return rows;
    }

    /**
     * Writes a key of the agent's own.
     *
     * @param key the key
     * @param value the bytes
     */
    public void set(final String key, final byte[] value) {
        ask(Verb.SET, new FieldWriter().text(key).bytes(value), row -> row, USUAL);
    }

    /** Writes a key of the agent's own, which the agent deletes after the time to live. */
    public void set(final String key, final byte[] value, final Duration ttl) {
        ask(Verb.SET_EXPIRING, new FieldWriter().text(key).bytes(value).int64(ttl.toMillis()), row -> row, USUAL);
    }

    /**
     * Follows the entries of a key or a prefix. Blocks until no more is wanted.
     *
     * @param wantsMore receives each entry and each change, and an empty value as a heartbeat; returns whether to continue
     */
    public void watch(final String name, final boolean isPrefix, final Predicate<Optional<ChangeRow>> wantsMore) {
        follow(Verb.WATCH, new FieldWriter().text(name).flag(isPrefix), ChangeRow::fromFields, wantsMore);
    }

    /**
     * Deletes a key of the agent's own.
     *
     * @param key the key
     * @return whether there was a value
     */
    public boolean delete(final String key) {
        return only(ask(Verb.DELETE, new FieldWriter().text(key), FieldReader::flag, USUAL));
    }

    /**
     * Lets the agent ping a node.
     *
     * @param node who must answer
     * @param address where, unless the agent knows it
     * @return the round trip
     */
    public Duration ping(final NodeId node, final Optional<NodeAddress> address) {
        final FieldWriter arguments = new FieldWriter().text(node.value());
        address.ifPresent(where -> arguments.text(where.toString()));
        return Duration.ofNanos(only(ask(Verb.PING, arguments, FieldReader::int64, LONG)));
    }

    /**
     * Lets the agent say that a node is gone for good.
     *
     * @param node who is DOWN
     * @return what came of it
     */
    public ForgetRow forget(final NodeId node) {
        return only(ask(Verb.FORGET, new FieldWriter().text(node.value()), ForgetRow::fromFields, USUAL));
    }

    /** @return the keys it can use, newest first; none when its packets are not sealed */
    public List<KeyRow> keys() {
        return ask(Verb.KEYS, new FieldWriter(), KeyRow::fromFields, USUAL);
    }

    /**
     * Lets the agent publish an event.
     *
     * @param topic on what
     * @param value the bytes
     * @return which of its events it is, from 1
     */
    public long publish(final String topic, final byte[] value) {
        return only(ask(Verb.PUBLISH, new FieldWriter().text(topic).bytes(value), FieldReader::int64, USUAL));
    }

    /**
     * Hears what members publish. Blocks until no more is wanted.
     *
     * @param topics on what; none for all
     * @param wantsMore is given each event, and nothing when the agent begins to listen and now and then; answers whether it wants more
     */
    public void listen(final Collection<String> topics, final Predicate<Optional<EventRow>> wantsMore) {
        final FieldWriter arguments = new FieldWriter();
        topics.forEach(arguments::text);
        follow(Verb.LISTEN, arguments, EventRow::fromFields, wantsMore);
    }

    /**
     * Lets the agent ask members. Blocks until all have answered, or will not.
     *
     * @param topic on what
     * @param value the bytes
     * @param limit longest wait
     * @param nodes whom; none for all that are up, the agent too
     * @param wantsMore is given what came of each, and nothing now and then; answers whether it wants more
     */
    public void ask(
            final String topic,
            final byte[] value,
            final Duration limit,
            final Collection<NodeId> nodes,
            final Predicate<Optional<AnswerRow>> wantsMore) {
        final FieldWriter arguments = new FieldWriter().text(topic).bytes(value).int64(limit.toMillis());
        nodes.forEach(node -> arguments.text(node.value()));
        follow(Verb.ASK, arguments, AnswerRow::fromFields, wantsMore);
    }

    /** @return whether the agent, which ends now, could tell all others in time */
    public boolean leave() {
        return only(ask(Verb.LEAVE, new FieldWriter(), FieldReader::flag, LONG));
    }

    /**
     * @param node the agent itself, or another
     * @return where the agent reaches it; of itself, where it listens, with port 0 while it does not
     * @throws ControlException when it shows no address of that node
     */
    public NodeAddress addressOf(final NodeId node) {
        return members().stream()
                .filter(row -> row.node().equals(node))
                .findFirst()
                .flatMap(MemberRow::address)
                .orElseThrow(() -> new ControlException("no address is known, nodeId=" + node));
    }

    private <T> T only(final List<T> rows) {
        if (rows.size() != 1) {
            throw new ControlException("one row was expected, socket='" + socket + "' rows=" + rows.size());
        }
        return rows.get(0);
    }

    private <T> List<T> ask(
            final Verb verb, final FieldWriter arguments, final Function<FieldReader, T> row, final Duration time) {
        final List<T> rows = new ArrayList<>();
        talk(client -> rows.addAll(client.ask(request(client, verb, arguments), row, time)));
        return rows;
    }

    private <T> void follow(
            final Verb verb,
            final FieldWriter arguments,
            final Function<FieldReader, T> row,
            final Predicate<Optional<T>> wantsMore) {
        talk(client -> client.follow(
                request(client, verb, arguments),
                fields -> wantsMore.test(fields.hasMore() ? Optional.of(row.apply(fields)) : Optional.empty()),
                LONG));
    }

    /** An older agent would only say that it does not know it. */
    private static FieldWriter request(final ControlClient client, final Verb verb, final FieldWriter arguments) {
        if (!verb.isKnownTo(client.requests())) {
            throw new ControlException(
                    "the agent runs an earlier release that does not support this request; restart it with this release, nodeId="
                            + client.node() + " request=" + verb);
        }
        return new FieldWriter().text(verb.name()).all(arguments);
    }

    private void talk(final Consumer<ControlClient> exchange) {
        try (ControlClient client = ControlClient.connect(socket, USUAL)) {
            exchange.accept(client);
        } catch (final ConnectException e) {
            throw new ControlException("the agent has ended, socket='" + socket + "'", e);
        }
    }
}
