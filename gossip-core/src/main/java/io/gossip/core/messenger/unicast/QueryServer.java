package io.gossip.core.messenger.unicast;

import io.gossip.MessageLimits;
import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.core.send.ProtocolContext;
import io.gossip.core.task.TimedTask;
import io.gossip.core.wire.Letter;
import io.gossip.core.wire.LetterKind;
import io.gossip.core.wire.Refusal;
import java.util.ArrayDeque;
import java.util.PriorityQueue;
import org.agrona.concurrent.EpochClock;

/**
 * Passes each incoming query to its answerer at most once, and repeats the response when the query is retransmitted. A response is
 * cached until its query times out or the cache is full. Each {@link TrafficClass} has its own server, so that it cannot fill the
 * queue, the cache or the deduplication window of the other. Protocol thread only.
 */
final class QueryServer implements TimedTask {
    private static final byte[] EMPTY = new byte[0];
    private static final long NS_PER_MS = 1_000_000;
    private static final long NS_PER_US = 1_000;
    private static final long MAX_LEFT_MS = 3_600_000;
    private static final long MAX_JITTER_US = 1_000_000;
    /** The size of the response cache, as a multiple of {@code queueLength}. */
    private static final int CACHED_REPLIES_PER_SLOT = 4;
    /** One member may use the queue's limits divided by this number. */
    private static final int MEMBER_SHARE = 2;

    private final TrafficClass traffic;
    private final SenderTable senders;
    private final AnswererRegistry answerers;
    private final MessageLimits limits;
    private final EpochClock clock;
    private final UnicastSender sender;
    private final LongLetterSender longLetters;
    private final ProtocolContext context;
    private final PriorityQueue<Deadline> deadlines = new PriorityQueue<>();
    private final ArrayDeque<InboundQuery> replied = new ArrayDeque<>();
    private long repliedBytes;
    private int openCount;
    private long openBytes;

    /** The time at which a query expires or its response is to be sent. */
    private record Deadline(long atNs, InboundQuery query) implements Comparable<Deadline> {
        @Override
        public int compareTo(final Deadline other) {
            return Long.compare(atNs, other.atNs);
        }
    }

    QueryServer(
            final TrafficClass traffic,
            final SenderTable senders,
            final AnswererRegistry answerers,
            final MessageLimits limits,
            final EpochClock clock,
            final UnicastSender sender,
            final LongLetterSender longLetters,
            final ProtocolContext context) {
        this.traffic = traffic;
        this.senders = senders;
        this.answerers = answerers;
        this.limits = limits;
        this.clock = clock;
        this.sender = sender;
        this.longLetters = longLetters;
        this.context = context;
    }

    /**
     * Handles a new or retransmitted query.
     *
     * @param via the hash of the member that relayed it, or 0
     */
    void onQuery(final Letter letter, final NodeId from, final long via, final long nowNs) {
        final Letter.Way way = letter.way();
        final Asker asker = senders.of(way.source());
        final InboundQuery known = asker.findOrNull(way.number());
        if (known != null) {
            onRetransmission(known, letter, via, nowNs);
            return;
        }
        senders.onGeneration(context.generationTag());
        if (!senders.isOwnGeneration(way.life())) {
            refuse(letter, Refusal.NEW_LIFE);
            return;
        }
        if (!asker.asked.tryAdd(way.number())) {
            refuse(letter, Refusal.ANSWER_LOST);
            return;
        }
        final long leftMs = Math.min(MAX_LEFT_MS, letter.leftMs());
        final InboundQuery query = new InboundQuery(
                asker, letter, from, nowNs + leftMs * NS_PER_MS, clock.time() + leftMs, limits.maxLength());
        query.via = via;
        open(query);
        final Refusal failure =
                isOverLimit(asker) ? Refusal.BUSY : answerers.tryDispatch(query) ? null : Refusal.NO_ANSWERER;
        if (failure == null) {
            context.outbox().counters().incrementRelease(NodeCounter.QUESTIONS_HEARD);
            confirmIfLong(letter, via);
        } else {
            context.outbox().counters().incrementRelease(NodeCounter.QUESTIONS_REFUSED);
            finish(query, letter.reply(LetterKind.NONE, failure.code(), EMPTY), nowNs);
        }
    }

    private void onRetransmission(final InboundQuery query, final Letter letter, final long via, final long nowNs) {
        // A direct copy does not prove that the way back works.
        query.via = via == 0 ? query.via : via;
        if (query.delivery != null) {
            confirmIfLong(letter, via);
            longLetters.trySendIfDue(query.reply, query.delivery, query.via, nowNs);
        } else {
            send(query, query.reply == null ? letter.reply(LetterKind.AT_WORK, 0, EMPTY) : query.reply);
        }
    }

    /** The receipt lets the requester replace further copies with polls. */
    private void confirmIfLong(final Letter letter, final long via) {
        if (longLetters.isLong(letter, traffic)) {
            sender.sendReceipt(letter.reply(LetterKind.AT_WORK, 0, EMPTY), via);
        }
    }

    private void open(final InboundQuery query) {
        query.asker.add(query);
        query.asker.openCount++;
        query.asker.openBytes += query.length();
        openCount++;
        openBytes += query.length();
        deadlines.add(new Deadline(query.endNs, query));
    }

    private boolean isOverLimit(final Asker asker) {

        return openCount > limits.queueLength()
                || openBytes > limits.queueBytes()
                || asker.openCount > Math.max(1, limits.queueLength() / MEMBER_SHARE)
                || asker.openBytes > Math.max(limits.maxLength(), limits.queueBytes() / MEMBER_SHARE);
    }

    private void refuse(final Letter letter, final Refusal refusal) {
        context.outbox().counters().incrementRelease(NodeCounter.QUESTIONS_REFUSED);
        sender.trySend(letter.reply(LetterKind.NONE, refusal.code(), EMPTY), traffic);
    }

    void onCancelled(final Letter letter) {
        final InboundQuery query =
                senders.of(letter.way().source()).findOrNull(letter.way().number());
        if (query != null) {
            query.cancel();
        }
    }

    void onRemoved(final long memberHash) {
        senders.forget(memberHash);
    }

    /** Caches and sends the first response to a query, after the jitter that the requester asked for. */
    void finish(final InboundQuery query, final Letter reply, final long nowNs) {
        if (query.isOver || query.reply != null) {
            return;
        }
        if (longLetters.isLong(reply, traffic)) {
            query.delivery = new LongLetterSender.Delivery(query.endNs - nowNs);
        }
        query.reply = reply;
        closeOpen(query);
        replied.addLast(query);
        repliedBytes += reply.value().length;
        final long spreadUs = Math.min(MAX_JITTER_US, query.letter.spreadUs());
        if (spreadUs == 0) {
            send(query, nowNs);
        } else {
            deadlines.add(new Deadline(nowNs + context.random().nextLong(spreadUs * NS_PER_US), query));
        }
        while (replied.size() > CACHED_REPLIES_PER_SLOT * limits.queueLength()
                || (repliedBytes > limits.queueBytes() && replied.size() > 1)) {
            forget(replied.peekFirst());
        }
    }

    private void closeOpen(final InboundQuery query) {
        query.asker.openCount--;
        query.asker.openBytes -= query.length();
        openCount--;
        openBytes -= query.length();
    }

    private void send(final InboundQuery query, final long nowNs) {
        if (!(query.delivery == null ? send(query, query.reply) : trySendLong(query, nowNs))) {
            deadlines.add(new Deadline(nowNs + UnicastSender.RETRY_NS, query));
        }
    }

    private boolean trySendLong(final InboundQuery query, final long nowNs) {
        final boolean isFirst = query.delivery.copies() == 0;
        if (!isFirst && (query.via == 0 || !longLetters.mayNeedDetour(query.reply, query.delivery))) {
            return true;
        }
        final boolean hasRoom = longLetters.trySendIfDue(query.reply, query.delivery, query.via, nowNs);
        if (hasRoom && isFirst) {
            // The next poll may come too late to prompt the detour.
            deadlines.add(new Deadline(Math.min(query.endNs, query.delivery.deadlineNs(nowNs)), query));
            deadlines.add(new Deadline(Math.min(query.endNs, query.delivery.detourAtNs()), query));
        }
        return hasRoom;
    }

    /** Sends a response directly, and also through the query's relay if it had one. */
    private boolean send(final InboundQuery query, final Letter reply) {
        final boolean isSent = sender.trySend(reply, traffic);
        if (isSent && query.via != 0) {
            sender.trySend(reply, traffic, query.via);
        }
        return isSent;
    }

    private void forget(final InboundQuery query) {
        if (query.isOver) {
            return;
        }
        query.isOver = true;
        query.asker.remove(query);
        if (query.reply == null) {
            query.cancel();
            closeOpen(query);
        } else {
            replied.remove(query);
            repliedBytes -= query.reply.value().length;
        }
    }

    @Override
    public long deadlineNs() {
        return deadlines.isEmpty() ? NEVER : deadlines.peek().atNs();
    }

    @Override
    public void run(final long nowNs) {
        while (!deadlines.isEmpty() && deadlines.peek().atNs() <= nowNs) {
            final InboundQuery query = deadlines.poll().query();
            if (query.endNs <= nowNs) {
                forget(query);
            } else if (!query.isOver && query.reply != null) {
                send(query, nowNs);
            }
        }
    }

    void abortAll() {
        for (final Deadline deadline : deadlines) {
            forget(deadline.query());
        }
        deadlines.clear();
    }
}
