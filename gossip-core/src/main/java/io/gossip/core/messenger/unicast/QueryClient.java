package io.gossip.core.messenger.unicast;

import io.gossip.NoAnswer;
import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.core.counters.NodeCounters;
import io.gossip.core.membership.Member;
import io.gossip.core.send.ProtocolContext;
import io.gossip.core.task.TimedTask;
import io.gossip.core.wire.Letter;
import io.gossip.core.wire.LetterKind;
import io.gossip.core.wire.MemberState;
import io.gossip.core.wire.Refusal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Tracks this node's queries until each is answered, refused or timed out. It retransmits with exponential backoff, both directly
 * and through another member. A long query is left to the {@link LongLetterSender} until its receipt is confirmed, and then only polled.
 * Protocol thread only.
 */
final class QueryClient implements TimedTask {
    /** The first wire version that has letters. */
    private static final int SCHEMA_VERSION = 1;

    private static final long MIN_WAIT_NS = 5_000_000;
    private static final long MAX_WAIT_NS = 1_000_000_000;
    private static final long NS_PER_MS = 1_000_000;
    /** About the time in which a write reaches all members. A replication query waits that long first. */
    private static final long REPLICATION_DELAY_NS = 10_000_000;
    /** More simultaneous responses than this would arrive faster than they are read. */
    private static final int MAX_MEMBERS_WITHOUT_JITTER = 32;

    private static final long JITTER_US_PER_MEMBER = 20;

    private final SequenceNumbers numbers;
    private final UnicastSender sender;
    private final LongLetterSender longLetters;
    private final ProtocolContext context;
    private final long maxFirstWaitNs;
    private final NodeCounters counters;
    private final Long2ObjectHashMap<OutboundQuery> byNumber = new Long2ObjectHashMap<>();
    private final PriorityQueue<OutboundQuery> byTime = new PriorityQueue<>();
    private int replicationQueryCount;

    /** A query to one or more members. */
    static final class Request implements CommandQueue.Command {
        final LetterKind kind;
        final List<NodeId> nodes;
        final byte[] topic;
        final TrafficClass traffic;
        final byte[] value;
        final long limitNs;
        final ResponseListener listener;

        Request(
                final LetterKind kind,
                final List<NodeId> nodes,
                final byte[] topic,
                final byte[] value,
                final long limitNs,
                final ResponseListener listener) {
            this.kind = kind;
            this.nodes = nodes;
            this.topic = topic;
            this.traffic = TrafficClass.of(topic);
            this.value = value;
            this.limitNs = limitNs;
            this.listener = listener;
        }

        @Override
        public void run(final UnicastProtocol protocol, final long nowNs) {
            protocol.client.ask(this, nowNs);
        }

        @Override
        public void end(final String cause) {
            listener.onAbort(cause);
        }
    }

    QueryClient(
            final SequenceNumbers numbers,
            final UnicastSender sender,
            final LongLetterSender longLetters,
            final ProtocolContext context,
            final long maxFirstWaitNs) {
        this.maxFirstWaitNs = maxFirstWaitNs;
        this.numbers = numbers;
        this.sender = sender;
        this.longLetters = longLetters;
        this.context = context;
        this.counters = context.outbox().counters();
    }

    void ask(final Request request, final long nowNs) {
        for (final NodeId id : request.nodes) {
            if (id.equals(context.self().id())) {
                open(request, id, context.self().hash(), context.generationTag(), nowNs);
                continue;
            }
            final Member member = context.table().find(id);
            final NoAnswer failure = failureOrNull(request, member);
            if (failure == null) {
                open(request, id, member.hash(), context.generationTagOf(member.incarnation()), nowNs);
            } else {
                count(request, NodeCounter.QUESTIONS_UNANSWERED);
                request.listener.onFailure(id, failure, "");
            }
        }
    }

    private static NoAnswer failureOrNull(final Request request, final Member member) {
        if (member == null) {
            return NoAnswer.LEFT;
        }
        if (!member.isPresent()) {
            return member.state() == MemberState.LEFT ? NoAnswer.LEFT : NoAnswer.FAILED;
        }
        return request.kind == LetterKind.HELD || member.knowsSchema(SCHEMA_VERSION) ? null : NoAnswer.OLDER_RELEASE;
    }

    private void open(
            final Request request, final NodeId id, final long target, final int generationTag, final long nowNs) {
        final OutboundQuery query =
                new OutboundQuery(request, id, target, numbers.next(), generationTag, nowNs + request.limitNs);
        byNumber.put(query.number, query);
        count(request, NodeCounter.QUESTIONS_ASKED);
        final Member member = context.table().find(target);
        query.waitNs = member == null ? MAX_WAIT_NS : member.link().timeoutNs(MIN_WAIT_NS, maxFirstWaitNs);
        if (request.kind == LetterKind.HELD) {
            replicationQueryCount++;
            // If a member of the local region does not respond, it lacks the version and may have it in a moment.
            final boolean isNear = member == null || member.link().isNear();
            query.waitNs = isNear ? MIN_WAIT_NS : context.outbox().waitNs(member, query.waitNs);
            query.nextNs =
                    Math.min(query.endNs, nowNs + (ReplicationQuery.isUrgent(request) ? 0 : REPLICATION_DELAY_NS));
            byTime.add(query);
            return;
        }
        send(query, nowNs);
    }

    /** Counts only the application's queries, because a replication query often has no response. */
    private void count(final Request request, final NodeCounter counter) {
        if (request.kind != LetterKind.HELD) {
            counters.incrementRelease(counter);
        }
    }

    /** Attempts a transmission, and schedules the next one even if that throws. */
    private void send(final OutboundQuery query, final long nowNs) {
        try {
            trySend(query, nowNs);
        } finally {
            byTime.add(query);
        }
    }

    private void trySend(final OutboundQuery query, final long nowNs) {
        final boolean isKnown = query.target == context.self().hash() || supportsLetters(query.target);
        if (isKnown && !tryTransmit(query, nowNs)) {
            query.nextNs = Math.min(query.endNs, nowNs + UnicastSender.RETRY_NS);
            return;
        }
        query.nextNs = Math.min(query.endNs, nowNs + query.waitNs);
        if (isKnown && query.delivery != null && !query.isInProgress) {
            query.nextNs = Math.min(query.nextNs, query.delivery.deadlineNs(nowNs));
        }
        query.waitNs = Math.min(MAX_WAIT_NS, 2 * query.waitNs);
    }

    /** Returns false if the budget is used up. */
    private boolean tryTransmit(final OutboundQuery query, final long nowNs) {
        final Letter letter = letter(query, nowNs);
        if (query.delivery == null && longLetters.isLong(letter, query.request.traffic)) {
            query.delivery = new LongLetterSender.Delivery(query.request.limitNs);
        }
        if (query.delivery == null || query.isInProgress) {
            return tryTransmitShort(query, query.delivery == null ? letter : letter.toPoll());
        }
        final int copies = query.delivery.copies();
        final boolean hasRoom =
                longLetters.trySendIfDue(letter, query.delivery, copies == 0 ? 0 : relayForLongCopy(query), nowNs);
        if (query.delivery.copies() > copies) {
            onTransmitted(query);
        }
        return hasRoom;
    }

    private boolean tryTransmitShort(final OutboundQuery query, final Letter letter) {
        if (!sender.trySend(letter, query.request.traffic)) {
            return false;
        }
        onTransmitted(query);
        // The direct link may have failed in one direction while another member still reaches the target.
        final long relay = query.sentCount > 1 ? drawRelay(query) : 0;
        if (relay != 0) {
            sender.trySend(letter, query.request.traffic, relay);
        }
        return true;
    }

    private void onTransmitted(final OutboundQuery query) {
        if (++query.sentCount > 1) {
            count(query.request, NodeCounter.QUESTIONS_REPEATED);
        }
    }

    private boolean supportsLetters(final long hash) {
        final Member member = context.table().find(hash);
        return member != null && member.knowsSchema(SCHEMA_VERSION);
    }

    /** Long copies are few, so the first that takes a relay prefers the one through which probes reach the target. */
    private long relayForLongCopy(final OutboundQuery query) {
        final long proven = context.table().find(query.target).link().relay();
        return query.delivery.copies() == 1 && supportsLetters(proven) ? proven : drawRelay(query);
    }

    /** Returns the hash of a random member that can forward the query, or 0. */
    private long drawRelay(final OutboundQuery query) {
        final List<Member> others = context.sampler().draw(1, query.target);
        return query.target != context.self().hash()
                        && !others.isEmpty()
                        && supportsLetters(others.get(0).hash())
                ? others.get(0).hash()
                : 0;
    }

    private Letter letter(final OutboundQuery query, final long nowNs) {
        final Request request = query.request;
        final Letter.Way way = new Letter.Way(query.number, context.self().hash(), query.target, query.generationTag);
        final long leftMs = (query.endNs - nowNs + NS_PER_MS - 1) / NS_PER_MS;
        final int count = request.nodes.size();
        return Letter.asking(
                request.kind,
                way,
                leftMs,
                count > MAX_MEMBERS_WITHOUT_JITTER ? count * JITTER_US_PER_MEMBER : 0,
                request.topic,
                request.value);
    }

    /** Handles an answer, a refusal, or the notice that the query is in progress. */
    void onReply(final Letter letter) {
        final OutboundQuery query = byNumber.get(letter.way().number());
        if (query == null || query.target != letter.way().source()) {
            return;
        }
        switch (letter.kind()) {
            case AT_WORK -> query.isInProgress = true;
            case ANSWER -> {
                query.request.listener.onResponse(query.id, letter.value());
                close(query);
            }
            default ->
                fail(query, Refusal.reasonOf(letter.reason()), new String(letter.value(), StandardCharsets.UTF_8));
        }
    }

    /** Callers notify the listener first where a notification that fails for lack of memory must be repeated. */
    private void close(final OutboundQuery query) {
        query.isOver = true;
        byNumber.remove(query.number);
        replicationQueryCount -= query.request.kind == LetterKind.HELD ? 1 : 0;
        // Finished queries must not wake the protocol thread.
        while (!byTime.isEmpty() && byTime.peek().isOver) {
            byTime.poll();
        }
    }

    private void fail(final OutboundQuery query, final NoAnswer reason, final String detail) {
        query.request.listener.onFailure(query.id, reason, detail);
        count(query.request, NodeCounter.QUESTIONS_UNANSWERED);
        close(query);
    }

    /** Fails the queries to a member that has failed or left. */
    void onGone(final Member member, final NoAnswer reason) {
        forEach(query -> {
            if (query.target == member.hash()) {
                // A node that is cut off sees all members fail, which must not pass for a successful replication.
                final boolean isInDoubt = query.request.kind == LetterKind.HELD
                        && member.snapshot().isFailureUnconfirmed();
                fail(query, isInDoubt ? NoAnswer.SILENT : reason, "");
            }
        });
    }

    /** Completes the replication queries to a member that holds this node's writes up to a version. */
    void onAgreement(final Member member, final long version) {
        if (replicationQueryCount > 0) {
            forEach(query -> {
                if (query.target == member.hash()
                        && query.request.kind == LetterKind.HELD
                        && ReplicationQuery.version(query.request) <= version) {
                    close(query);
                    query.request.listener.onResponse(query.id, query.request.value);
                }
            });
        }
    }

    void cancel(final ResponseListener listener) {
        forEach(query -> {
            if (query.request.listener == listener) {
                close(query);
                if (query.request.kind == LetterKind.ASKED && query.sentCount > 0) {
                    sender.trySend(
                            Letter.cancelling(new Letter.Way(
                                    query.number, context.self().hash(), query.target, query.generationTag)),
                            query.request.traffic);
                }
            }
        });
    }

    /** Visits the open queries by sequence number, so that no result depends on the order of a hash map. */
    private void forEach(final Consumer<OutboundQuery> action) {
        if (byNumber.isEmpty()) {
            return;
        }
        final List<OutboundQuery> all = new ArrayList<>(byNumber.values());
        all.sort(Comparator.comparingLong(query -> query.number));
        all.forEach(action);
    }

    void abortAll(final String cause) {
        forEach(query -> {
            close(query);
            query.request.listener.onAbort(cause);
        });
    }

    @Override
    public long deadlineNs() {
        return byTime.isEmpty() ? NEVER : byTime.peek().nextNs;
    }

    @Override
    public void run(final long nowNs) {
        while (!byTime.isEmpty() && byTime.peek().nextNs <= nowNs) {
            final OutboundQuery query = byTime.peek();
            if (query.isOver) {
                byTime.poll();
            } else if (query.endNs <= nowNs) {
                fail(query, timeoutReason(query), "");
            } else {
                byTime.poll();
                send(query, nowNs);
            }
        }
    }

    private static NoAnswer timeoutReason(final OutboundQuery query) {
        if (query.sentCount == 0 && query.request.kind == LetterKind.ASKED) {
            return NoAnswer.NOT_SENT;
        }
        return query.isInProgress ? NoAnswer.AT_WORK : NoAnswer.SILENT;
    }
}
