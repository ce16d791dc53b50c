package io.gossip.core.messenger.unicast;

import io.gossip.NoAnswer;
import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.core.join.Handshakes;
import io.gossip.core.membership.Member;
import io.gossip.core.send.ProtocolContext;
import io.gossip.core.task.TimedTask;
import io.gossip.core.wire.Letter;
import io.gossip.core.wire.LetterKind;
import io.gossip.core.wire.MemberState;
import io.gossip.core.wire.Refusal;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Tracks this node's queries until each is answered, refused or timed out. The {@link Retransmitter} repeats a query of the application
 * until the member has it, and from then on it is only polled. Lease requests and replication queries have no receipts, and are repeated
 * with exponential backoff, both directly and through a relay. Protocol thread only.
 */
final class QueryClient {
    /** Covers the wait for a direct receipt, and the way through a relay and back. */
    private static final int DETOUR_ROUND_TRIPS = 4;

    /** If the member repeats its response by itself, polls only reveal that it has restarted or lost the response. */
    private static final long SLOW_POLL_NS = 250_000_000;

    // A query that cannot get through for its length must not hold back the others.
    private static final int MAX_LOSSES_IN_WINDOW = 3;
    private static final long MAX_SILENCE_IN_WINDOW_NS = 2_000_000_000;

    private static final long NS_PER_MS = 1_000_000;
    /** About the time in which a write reaches all members. A replication query waits that long first. */
    private static final long REPLICATION_DELAY_NS = 10_000_000;
    /** More simultaneous responses than this would arrive faster than they are read. */
    private static final int MAX_MEMBERS_WITHOUT_JITTER = 32;

    private static final long JITTER_US_PER_MEMBER = 20;

    private final SequenceNumbers numbers;
    private final UnicastSender sender;
    private final UnicastContext unicast;
    private final ProtocolContext context;
    private final Long2ObjectHashMap<OutboundQuery> byNumber = new Long2ObjectHashMap<>();
    private final Set<OutboundQuery> queries = new LinkedHashSet<>();
    private final Set<OutboundQuery> replicationQueries = new LinkedHashSet<>();
    private boolean isLeaving;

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

    QueryClient(final SequenceNumbers numbers, final UnicastContext unicast) {
        this.numbers = numbers;
        this.unicast = unicast;
        this.sender = unicast.sender;
        this.context = unicast.protocol;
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
        return request.kind == LetterKind.HELD || UnicastSender.supportsLetters(member) ? null : NoAnswer.OLDER_RELEASE;
    }

    private void open(
            final Request request, final NodeId id, final long target, final int generationTag, final long nowNs) {
        count(request, NodeCounter.QUESTIONS_ASKED);
        start(
                new OutboundQuery(this, request, id, unicast.peer(target), generationTag, nowNs + request.limitNs),
                nowNs);
    }

    private void start(final OutboundQuery query, final long nowNs) {
        if (query.request.kind == LetterKind.ASKED) {
            unicast.schedule(query, TimedTask.NEVER);
            queries.add(query);
            unicast.queue.submit(query, query.request.traffic, nowNs);
            return;
        }
        // If a member of the local region does not respond, it lacks the version and may have it in a moment.
        final Member member = memberOf(query);
        query.waitNs = member == null || member.link().isNear()
                ? Retransmitter.MIN_WAIT_NS
                : context.outbox().waitNs(member, unicast.retransmitter.probeTimeoutNs(member));
        unicast.schedule(query, nowNs + (ReplicationQuery.isUrgent(query.request) ? 0 : REPLICATION_DELAY_NS));
        replicationQueries.add(query);
        assignNumber(query);
    }

    private void assignNumber(final OutboundQuery query) {
        query.number = numbers.next();
        byNumber.put(query.number, query);
    }

    private Member memberOf(final OutboundQuery query) {
        return context.table().find(query.peer.hash);
    }

    /** Leases are excluded, because a poll has no topic that would lead it to their server. */
    private boolean hasReceipts(final OutboundQuery query) {
        return query.request.kind == LetterKind.ASKED
                && query.request.traffic == TrafficClass.APPLICATION
                && !sender.isSelf(query.peer);
    }

    /** Counts only the application's queries, because a replication query often has no response. */
    private void count(final Request request, final NodeCounter counter) {
        if (request.kind != LetterKind.HELD) {
            unicast.count(counter);
        }
    }

    boolean maySend(final OutboundQuery query) {
        final Member member = memberOf(query);
        if (!hasReceipts(query) || member == null) {
            return true;
        }
        final long nowNs = context.outbox().nowNs();
        if (query.peer.flushedNs == nowNs) {
            return true;
        }
        final boolean hasWaited = query.flow != null && query.queuedNs < nowNs;
        return query.peer.window.admits(numbers.peek(), member, hasWaited)
                && (isLeaving || query.peer.overtaking.admits(query, nowNs));
    }

    /** Sends the queries that a member's {@link OvertakingLimit} holds back, so that a direct message does not overtake them. */
    void endPause(final NodeId id, final long nowNs) {
        final Member member = context.table().find(id);
        final Peer peer = member == null ? null : unicast.peers.get(member.hash());
        if (peer != null && peer.queuedCount > 0 && peer.overtaking.isReached()) {
            peer.flushedNs = context.outbox().nowNs();
            unicast.queue.resume(peer, nowNs);
            unicast.queue.run(nowNs);
        }
    }

    /** Ends all pauses, because members ignore the queries of a node that has left. */
    void onLeaving(final long nowNs) {
        isLeaving = true;
        context.table().peers().forEach(member -> endPause(member.id(), nowNs));
    }

    /** Makes the first transmission of a query that has left the send queue. */
    void send(final OutboundQuery query, final long nowNs) {
        assignNumber(query);
        query.isSent = true;
        if (hasReceipts(query)) {
            unicast.retransmitter.send(query, letter(query, query.peer.takeAnsweredOffset(query.number), nowNs), nowNs);
            final Member member = memberOf(query);
            query.peer.window.add(query, member);
            if (!Peer.isCurrent(member)) {
                query.peer.overtaking.onSent(query);
            }
        } else {
            query.waitNs = unicast.retransmitter.probeTimeoutNs(memberOf(query));
            backOff(query, nowNs);
            sender.send(query.toLetter(nowNs), query.request.traffic);
        }
    }

    void onTimer(final OutboundQuery query, final long nowNs) {
        if (query.endNs <= nowNs) {
            fail(query, timeoutReason(query), "");
        } else if (!sender.isSelf(query.peer) && !UnicastSender.supportsLetters(memberOf(query))) {
            backOff(query, nowNs);
        } else if (hasReceipts(query) && !query.isInProgress) {
            retransmit(query, nowNs);
        } else if (tryRepeat(query, nowNs) || query.isResponseReliable) {
            backOff(query, nowNs);
        } else {
            unicast.schedule(query, nowNs + UnicastSender.RETRY_NS);
        }
    }

    private void backOff(final OutboundQuery query, final long nowNs) {
        unicast.schedule(query, nowNs + query.waitNs);
        query.waitNs = Math.min(Retransmitter.MAX_WAIT_NS, 2 * query.waitNs);
    }

    private void retransmit(final OutboundQuery query, final long nowNs) {
        final int copies = query.copies;
        unicast.schedule(query, unicast.retransmitter.check(query, nowNs));
        // On a long path, neither a single loss nor a detour through a relay must stop the queries behind this one.
        query.isOverdue = memberOf(query).link().isNear()
                || (Math.max(query.lane().provenNs(), query.peer.copyConfirmedNs) <= query.firstSentNs
                        && nowNs - query.firstSentNs
                                > DETOUR_ROUND_TRIPS * memberOf(query).link().baseRoundTripNs());
        if (query.copies > copies) {
            count(query.request, NodeCounter.QUESTIONS_REPEATED);
        }
        if (query.losses > MAX_LOSSES_IN_WINDOW
                || (query.isLong && query.lane().silentForNs(nowNs) > MAX_SILENCE_IN_WINDOW_NS)) {
            leaveWindow(query);
        }
        if (query.peer.overtaking.isReached()) {
            // The queries that wait for this one have no timer of their own for the end of their pause.
            unicast.queue.resume(query.peer, nowNs);
        }
    }

    /** Sends a poll, or the whole query if it has no receipts. Returns false if the budget is used up. */
    private boolean tryRepeat(final OutboundQuery query, final long nowNs) {
        final Letter letter = hasReceipts(query) ? query.toLetter(nowNs).toPoll() : query.toLetter(nowNs);
        if (!query.isSent) {
            query.isSent = sender.trySendUrgent(letter, query.request.traffic);
            return query.isSent;
        }
        if (!sender.tryRepeat(letter, query.request.traffic, 0)) {
            return false;
        }
        if (query.isResponseReliable && query.copies == 0) {
            return true;
        }
        query.copies++;
        count(query.request, NodeCounter.QUESTIONS_REPEATED);
        // The direct link may have failed in one direction while another member still reaches the target.
        final Member relay = sender.relayOrNull(query.peer.hash, 0);
        if (relay != null) {
            query.hasTakenOlderRelay |= !Peer.isCurrent(relay);
            sender.tryRepeatTo(relay.hash(), letter, query.request.traffic);
        }
        return true;
    }

    Letter letter(final OutboundQuery query, final int answeredOffset, final long nowNs) {
        final Request request = query.request;
        final long leftMs = (query.endNs - nowNs + NS_PER_MS - 1) / NS_PER_MS;
        final int count = request.nodes.size();
        final long spreadUs = count > MAX_MEMBERS_WITHOUT_JITTER ? count * JITTER_US_PER_MEMBER : 0;
        return Letter.asking(request.kind, way(query, answeredOffset), leftMs, spreadUs, request.topic, request.value);
    }

    private Letter.Way way(final OutboundQuery query, final int answeredOffset) {
        return new Letter.Way(
                query.number,
                context.self().hash(),
                query.peer.hash,
                query.generationTag,
                numbers.session(),
                answeredOffset);
    }

    /**
     * Handles an answer, a refusal or a receipt.
     *
     * @param via the hash of the member that relayed it, or 0
     */
    void onReply(final Letter letter, final long via, final long nowNs) {
        final Letter.Way way = letter.way();
        if (way.session() == 0 || way.session() == numbers.session()) {
            final OutboundQuery query = byNumber.get(way.number());
            final boolean isOpen = query != null && query.peer.hash == way.source();
            if (letter.isRefusal(Refusal.NUMBER_USED)) {
                onNumberUsed(isOpen ? query : null, letter, nowNs);
            } else if (isOpen) {
                onReply(query, letter, nowNs);
            }
        }
        if (letter.requestsReceipt() && sender.isLong(letter)) {
            sender.confirmLong(letter.receipt(via == 0), via);
        } else if (letter.requestsReceipt()) {
            sender.tryRepeat(letter.receipt(via == 0), TrafficClass.APPLICATION, via);
        }
    }

    private void onReply(final OutboundQuery query, final Letter letter, final long nowNs) {
        final boolean isFirst = hasReceipts(query) && !query.isInProgress;
        if (isFirst && !letter.requestsReceipt()) {
            unicast.retransmitter.onConfirmed(query, letter, nowNs);
        }
        if (letter.kind() == LetterKind.AT_WORK) {
            query.isInProgress = true;
            query.peer.overtaking.onInProgress(query, nowNs);
            if (isFirst) {
                query.isResponseReliable = letter.promisesResponse(query.isLong);
                query.waitNs = Math.max(query.waitNs, query.isResponseReliable ? SLOW_POLL_NS : 0);
                backOff(query, query.isResponseReliable ? nowNs : query.lastSentNs);
                leaveWindow(query);
            }
            return;
        }
        if (hasReceipts(query)) {
            query.peer.onAnswered(query.number);
        }
        if (letter.kind() == LetterKind.ANSWER) {
            query.request.listener.onResponse(query.id, letter.value());
            close(query);
            return;
        }
        if (letter.isRefusal(Refusal.ANSWER_LOST) && query.copies == 0 && !query.isInProgress && !query.isLong) {
            numbers.onRejected(query.number);
        }
        fail(query, Refusal.reasonOf(letter.reason()), new String(letter.value(), StandardCharsets.UTF_8));
    }

    /** Starts a refused query again under a new number, unless the member may have accepted a copy that had lost its session. */
    private void onNumberUsed(final OutboundQuery query, final Letter refusal, final long nowNs) {
        final long[] used = Handshakes.decodeOrNull(refusal, 1);
        if (used == null || refusal.way().session() == 0) {
            return;
        }
        numbers.skipPast(used[0]);
        if (query != null && !query.hasTakenOlderRelay && !query.isInProgress) {
            start(
                    new OutboundQuery(this, query.request, query.id, query.peer, query.generationTag, query.endNs),
                    nowNs);
            close(query);
        }
    }

    private void leaveWindow(final OutboundQuery query) {
        query.peer.window.remove(query);
        unicast.queue.resume(query.peer, context.outbox().nowNs());
    }

    /** Callers notify the listener first where a notification that fails for lack of memory must be repeated. */
    private void close(final OutboundQuery query) {
        unicast.cancel(query);
        byNumber.remove(query.number);
        (query.request.kind == LetterKind.HELD ? replicationQueries : queries).remove(query);
        if (ReplicationQuery.isRound(query.request)) {
            query.peer.lastRoundGenerationTag = query.generationTag;
        }
        query.peer.overtaking.onClosed(query);
        leaveWindow(query);
    }

    private void fail(final OutboundQuery query, final NoAnswer reason, final String detail) {
        query.request.listener.onFailure(query.id, reason, detail);
        count(query.request, NodeCounter.QUESTIONS_UNANSWERED);
        close(query);
    }

    /** Fails the queries to a member that has failed or left. */
    void onGone(final Member member, final NoAnswer reason) {
        for (final OutboundQuery query : select(open -> open.peer.hash == member.hash())) {
            // A node that is cut off sees all members fail, which must not pass for a successful replication.
            final boolean isInDoubt =
                    query.request.kind == LetterKind.HELD && member.snapshot().isFailureUnconfirmed();
            fail(query, isInDoubt ? NoAnswer.SILENT : reason, "");
        }
    }

    /** Completes the replication queries to a member that holds this node's writes up to a version. */
    void onAgreement(final Member member, final long version) {
        if (replicationQueries.isEmpty()) {
            return;
        }
        for (final OutboundQuery query : List.copyOf(replicationQueries)) {
            if (query.peer.hash == member.hash()
                    && ReplicationQuery.version(query.request) <= version
                    && !mayHoldBackEvents(query, member)) {
                close(query);
                query.request.listener.onResponse(query.id, query.request.value);
            }
        }
    }

    /**
     * A new member does not read this node's events until it knows which of them preceded its join. Its root hash already covers them, so
     * in its first round only a response shows that their slots may be reused.
     */
    private static boolean mayHoldBackEvents(final OutboundQuery query, final Member member) {
        return ReplicationQuery.isRound(query.request)
                && query.peer.lastRoundGenerationTag != query.generationTag
                && member.knowsSchema(Handshakes.SCHEMA_VERSION);
    }

    void cancel(final ResponseListener listener) {
        for (final OutboundQuery query : select(open -> open.request.listener == listener)) {
            close(query);
            if (query.request.kind == LetterKind.ASKED && query.isSent) {
                sender.trySendUrgent(Letter.cancelling(way(query, 0)), query.request.traffic);
            }
        }
    }

    void abortAll(final String cause) {
        for (final OutboundQuery query : select(open -> true)) {
            close(query);
            query.request.listener.onAbort(cause);
        }
    }

    private List<OutboundQuery> select(final Predicate<OutboundQuery> filter) {
        return queries.isEmpty() && replicationQueries.isEmpty()
                ? List.of()
                : Stream.concat(queries.stream(), replicationQueries.stream())
                        .filter(filter)
                        .toList();
    }

    private static NoAnswer timeoutReason(final OutboundQuery query) {
        if (!query.isSent && query.request.kind == LetterKind.ASKED) {
            return NoAnswer.NOT_SENT;
        }
        return query.isInProgress ? NoAnswer.AT_WORK : NoAnswer.SILENT;
    }
}
