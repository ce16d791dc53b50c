package io.gossip.core.messenger.unicast.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.MessageLimits;
import io.gossip.NodeStatus;
import io.gossip.core.callback.ListenerScheduler;
import io.gossip.core.finding.Findings;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Parts;
import io.gossip.core.messenger.unicast.channel.TrafficClass;
import io.gossip.core.messenger.unicast.channel.UnicastContext;
import io.gossip.core.messenger.unicast.server.InboundQuery.State;
import io.gossip.core.wire.Letter;
import io.gossip.core.wire.LetterKind;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which responses a full cache evicts, and which of them still earn credit. */
class ResponseEvictionTest {
    private static final int SESSION = 7;
    private static final byte[] VALUE = new byte[50_000];

    /** Four responses fit. */
    private final MessageLimits limits = MessageLimits.defaults().withQueueBytes(4 * VALUE.length);

    private final Parts parts = new Parts().withMembers(1);
    private final UnicastContext context =
            new UnicastContext(parts.context(), limits, new Findings(), (_, _, _) -> 0, Cluster.MS);
    private final QueryServer server = new QueryServer(
            TrafficClass.APPLICATION,
            new SenderTable(),
            new AnswererRegistry(new ListenerScheduler(parts.counters), _ -> {}, () -> 0),
            context);
    private final EvictedResponses evicted = new EvictedResponses(context);
    private final ResponseCache cache = new ResponseCache(limits, TrafficClass.APPLICATION);

    @BeforeEach
    void enableCredit() {
        parts.table.report(parts.member(1), NodeStatus.UP, Letter.WARNINGS_SCHEMA_VERSION);
    }

    private static Letter.Way way(final long number, final int session) {
        return new Letter.Way(number, Cluster.hash(1), Cluster.hash(0), 0, session, 0);
    }

    private InboundQuery respond(final long number, final State state) {
        final Letter letter =
                Letter.asking(LetterKind.ASKED, way(number, SESSION), 1_000, 0, new byte[] {'a'}, new byte[0]);
        final InboundQuery query = new InboundQuery(
                server, context.peer(Cluster.hash(1)), letter, parts.member(1).id(), 0);
        query.reply = letter.reply(LetterKind.ANSWER, 0, VALUE);
        query.channel = query.peer.stream;
        query.state = state;
        return query;
    }

    private boolean hasCreditAfterReceipt(final long number, final int session, final long nowNs) {
        parts.outbox.at(nowNs);
        evicted.onConfirmed(way(number, session), number, nowNs);
        return context.sender.hasCredit(respond(0, State.ANSWERED));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a long response, AWAITING_RECEIPT, 0, 0, 7, true",
        "a prompt response, SENT, 0, 0, 7, true",
        "an unsent response, ANSWERED, 0, 0, 7, false",
        "a repeated response, AWAITING_RECEIPT, 1, 0, 7, false",
        "a relayed response, AWAITING_RECEIPT, 0, 5, 7, false",
        "the receipt of another session, AWAITING_RECEIPT, 0, 0, 8, false"
    })
    void shouldCreditOnlyAResponseThatWasSentOnceAndDirectly(
            final String name,
            final State state,
            final int copies,
            final long via,
            final int session,
            final boolean expected) {
        final InboundQuery query = respond(1, state);
        query.copies = copies;
        query.via = via;

        evicted.add(query);

        assertEquals(expected, hasCreditAfterReceipt(1, session, Cluster.MS), name);
    }

    @Test
    void shouldCreditAResponseOnlyOnce() {
        evicted.add(respond(1, State.AWAITING_RECEIPT));
        assertTrue(hasCreditAfterReceipt(1, SESSION, Cluster.MS));

        context.peer(Cluster.hash(1)).stream.credit.revoke();

        assertFalse(hasCreditAfterReceipt(1, SESSION, Cluster.MS));
    }

    @Test
    void shouldForgetTheOldestResponsesOfARequesterThatConfirmsNothing() {
        for (int number = 1; number <= 4_097; number++) {
            evicted.add(respond(number, State.AWAITING_RECEIPT));
        }

        assertFalse(hasCreditAfterReceipt(1, SESSION, Cluster.MS));
        assertTrue(hasCreditAfterReceipt(2, SESSION, Cluster.MS));
    }

    /** Returns a query without an answerer, whose refusal is a prompt response. */
    private Letter query(final long number, final int answeredOffset, final int spreadUs) {
        final int life = context.protocol.generationTag();
        final Letter.Way way = new Letter.Way(number, Cluster.hash(1), Cluster.hash(0), life, SESSION, answeredOffset);
        return Letter.asking(LetterKind.ASKED, way, 1_000, spreadUs, new byte[] {'a'}, new byte[0]);
    }

    @ParameterizedTest
    @CsvSource({"0, true", "5, false"})
    void shouldCreditAnEvictedResponseThatALaterQueryConfirmsDirectly(final long via, final boolean expected) {
        final int capacity = 4 * limits.queueLength();
        for (int number = 1; number <= capacity + 1; number++) {
            server.onQuery(query(number, 0, 0), parts.member(1).id(), 0, 0);
        }
        assertNull(server.senders.of(Cluster.hash(1), 0).findOrNull(1, SESSION));

        // The spread delays the response to this query, which would otherwise spend the credit.
        server.onQuery(query(capacity + 2, capacity + 1, 1_000), parts.member(1).id(), via, Cluster.MS);

        final InboundQuery next = respond(0, State.ANSWERED);
        next.channel = next.peer.datagrams;
        assertEquals(expected, context.sender.hasCredit(next));
    }

    private List<InboundQuery> fillCache(final int count) {
        final List<InboundQuery> queries = new ArrayList<>();
        for (int number = 1; number <= count; number++) {
            final InboundQuery query = respond(number, State.ANSWERED);
            cache.add(query, query.reply, 0);
            queries.add(query);
        }
        return queries;
    }

    @Test
    void shouldHaveRoomWhileTheNextResponseWouldEvictASentOne() {
        final InboundQuery sent = fillCache(4).getFirst();
        cache.onSent(sent);

        assertTrue(cache.hasRoomBesideUnsent(VALUE.length));
        fillCache(1);
        assertEquals(sent, cache.nextToEvictOrNull());
    }

    @Test
    void shouldHaveNoRoomWhileAnOverloadKeepsTheSentResponses() {
        final List<InboundQuery> queries = fillCache(5);
        cache.remove(cache.nextToEvictOrNull());
        assertNull(cache.nextToEvictOrNull());
        cache.onSent(queries.get(1));

        assertFalse(cache.hasRoomBesideUnsent(VALUE.length));
        fillCache(1);
        assertEquals(queries.get(2), cache.nextToEvictOrNull());
    }

    /** Four responses wait after the eviction. Each that is sent and confirmed is replaced, so the backlog is never empty. */
    @ParameterizedTest(name = "{0} sent")
    @CsvSource({"3, false", "4, true"})
    void shouldEndAnOverloadWhenAsManyResponsesHaveLeftAsWaitedAtTheLastEviction(
            final int sentCount, final boolean hasEnded) {
        final List<InboundQuery> queries = fillCache(5);
        cache.remove(cache.nextToEvictOrNull());
        for (final InboundQuery query : queries.subList(1, sentCount)) {
            cache.onSent(query);
            cache.remove(query);
            fillCache(1);
        }
        final InboundQuery sent = queries.get(sentCount);
        cache.onSent(sent);

        assertEquals(hasEnded, cache.hasRoomBesideUnsent(VALUE.length));
        fillCache(1);
        assertEquals(hasEnded, cache.nextToEvictOrNull() == sent);
    }
}
