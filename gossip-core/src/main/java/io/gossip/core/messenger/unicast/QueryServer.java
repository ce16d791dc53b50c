package io.gossip.core.messenger.unicast;

import io.gossip.MessageLimits;
import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.core.task.TimedTask;
import io.gossip.core.wire.Letter;
import io.gossip.core.wire.LetterKind;
import io.gossip.core.wire.Refusal;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.agrona.concurrent.EpochClock;

/**
 * Passes each incoming query to its answerer at most once, and delivers the response. A prompt, short response is also the receipt of
 * its query, so the requester repairs its loss by repeating the query. Any other response follows a separate receipt, and this node
 * repeats it until the requester confirms it. A short query that has needed a relay is polled instead, because receipts would double the
 * load of that relay.
 *
 * <p>Each {@link TrafficClass} has its own server, so that it cannot fill the queue, the cache or the deduplication window of the other.
 * Protocol thread only.
 */
final class QueryServer {
    private static final byte[] EMPTY = new byte[0];
    private static final long NS_PER_MS = 1_000_000;
    private static final double NS_PER_SECOND = 1e9;
    private static final long NS_PER_US = 1_000;
    private static final long MAX_LEFT_MS = 3_600_000;
    private static final long MAX_JITTER_US = 1_000_000;

    /** The size of the response cache, as a multiple of {@code queueLength}. */
    private static final int CACHED_REPLIES_PER_SLOT = 4;

    /** Up to this length, a copy of a query costs its relay little more than a receipt would. */
    private static final int MAX_CHEAP_LENGTH = 256;

    final MessageLimits limits;
    private final TrafficClass traffic;
    private final SenderTable senders;
    private final AnswererRegistry answerers;
    private final EpochClock clock;
    private final UnicastContext context;
    private final UnicastSender sender;

    // Each query is in one of these collections, according to the state of its response.
    private final HandlerQueue open;
    private final Set<InboundQuery> unsent = new LinkedHashSet<>();
    private final Set<InboundQuery> sent = new LinkedHashSet<>();
    private long repliedBytes;
    private int lastReplyLength;

    QueryServer(
            final TrafficClass traffic,
            final SenderTable senders,
            final AnswererRegistry answerers,
            final MessageLimits limits,
            final EpochClock clock,
            final UnicastContext context) {
        this.traffic = traffic;
        this.senders = senders;
        this.answerers = answerers;
        this.limits = limits;
        this.open = new HandlerQueue(limits);
        this.clock = clock;
        this.context = context;
        this.sender = context.sender;
    }

    /**
     * Handles a query, a copy of one, or a poll.
     *
     * @param via the hash of the member that relayed it, or 0
     */
    void onQuery(final Letter letter, final NodeId from, final long via, final long nowNs) {
        final Letter.Way way = letter.way();
        final Asker asker = senders.of(way.source());
        final InboundQuery known = asker.findOrNull(way.number(), way.session());
        if (known != null) {
            onRepetition(known, letter, via, nowNs);
            return;
        }
        senders.onGeneration(context.protocol.generationTag());
        if (!senders.isOwnGeneration(way.life())) {
            context.count(NodeCounter.QUESTIONS_REFUSED);
            refuse(letter.reply(LetterKind.NONE, Refusal.NEW_LIFE.code(), EMPTY), via);
        } else if (asker.sessions.isReused(way)) {
            refuse(asker.sessions.refusalOf(letter), via);
        } else if (!asker.asked.tryAdd(way.number()) || letter.isPoll()) {
            // A requester with a session has usually confirmed the response, and this is only a late copy.
            if (way.session() == 0) {
                context.count(NodeCounter.QUESTIONS_REFUSED);
            }
            sender.tryRepeat(letter.reply(LetterKind.NONE, Refusal.ANSWER_LOST.code(), EMPTY), traffic, via);
        } else {
            final InboundQuery answered = asker.findOrNull(way.number() - way.answeredOffset(), way.session());
            if (answered != null && answered.isSent) {
                forget(answered);
            }
            accept(letter, asker, from, via, nowNs);
        }
    }

    private void refuse(final Letter refusal, final long via) {
        if (sender.trySendUrgent(refusal, traffic) && via != 0) {
            sender.tryRepeatTo(via, refusal, traffic);
        }
    }

    private void accept(final Letter letter, final Asker asker, final NodeId from, final long via, final long nowNs) {
        final long leftMs = Math.min(MAX_LEFT_MS, letter.leftMs());
        final InboundQuery query = new InboundQuery(
                this,
                context.peer(letter.way().source()),
                asker,
                letter,
                from,
                nowNs + leftMs * NS_PER_MS,
                clock.time() + leftMs);
        query.via = via;
        if (hasReceipts(query) && sender.isLong(letter)) {
            sendReceipt(query, letter, via);
        } else if (hasReceipts(query) && query.isConfirmable() && (via == 0 || query.length() > MAX_CHEAP_LENGTH)) {
            query.receiptAtNs = nowNs + Retransmitter.RECEIPT_DELAY_NS + jitterNs(query);
        }
        context.schedule(query, query.receiptAtNs);
        asker.add(query);
        open.add(query);
        final boolean isAdmitted = open.tryAdmit(query);
        if (!isAdmitted && hasReceipts(query) && open.tryDefer(query, nowNs)) {
            query.busyAtNs = nowNs + Math.min(HandlerQueue.MAX_WAIT_NS, (query.endNs - nowNs) / 4);
            context.schedule(query, query.nextStepNs());
        } else {
            dispatch(query, isAdmitted, nowNs);
        }
    }

    /** Passes a query to its answerer, or refuses it. */
    private void dispatch(final InboundQuery query, final boolean isAdmitted, final long nowNs) {
        query.busyAtNs = TimedTask.NEVER;
        if (isAdmitted && answerers.tryDispatch(query)) {
            context.count(NodeCounter.QUESTIONS_HEARD);
            return;
        }
        if (!isAdmitted) {
            open.onRefused(nowNs);
        }
        context.count(NodeCounter.QUESTIONS_REFUSED);
        final Refusal refusal = isAdmitted ? Refusal.NO_ANSWERER : Refusal.BUSY;
        respond(query, query.letter.reply(LetterKind.NONE, refusal.code(), EMPTY), nowNs);
    }

    private boolean hasReceipts(final InboundQuery query) {
        return traffic == TrafficClass.APPLICATION && !sender.isSelf(query.peer);
    }

    /** Returns a random delay within the period over which the requester wants the replies of all members to be spread. */
    private long jitterNs(final InboundQuery query) {
        final long spreadUs = Math.min(MAX_JITTER_US, query.letter.spreadUs());
        return spreadUs == 0 ? 0 : context.protocol.random().nextLong(spreadUs * NS_PER_US);
    }

    private void onRepetition(final InboundQuery query, final Letter letter, final long via, final long nowNs) {
        // A direct copy does not prove that the way back works.
        query.via = via == 0 ? query.via : via;
        query.polledNs = nowNs;
        if (query.isSent && !query.isLong) {
            if (via != 0 && !letter.isPoll() && !sender.isLong(letter)) {
                // The requester has no receipt and repeats the query, so both ends would repair the same loss.
                query.isRetransmitted = false;
                context.schedule(query, TimedTask.NEVER);
            }
            final Letter response = query.toLetter(nowNs);
            final boolean isRelayed = tryRelayOnce(query, response);
            if (sender.tryRepeat(response, traffic, isRelayed ? 0 : query.via) || isRelayed) {
                query.copies++;
                query.lastSentNs = nowNs;
            }
        } else if (!letter.isPoll()) {
            sendReceipt(query, letter, via);
        }
    }

    /** Confirms the query. {@code copy} is the transmission that prompts the receipt, and {@code via} its relay. */
    private void sendReceipt(final InboundQuery query, final Letter copy, final long via) {
        final Letter receipt = query.letter.receipt(query.via == 0);
        query.receiptAtNs = TimedTask.NEVER;
        if (hasReceipts(query) && sender.isLong(copy)) {
            query.hasReceipt = true;
            sender.confirmLong(receipt, via);
        } else {
            query.hasReceipt |= sender.tryRepeat(receipt, traffic, query.via);
        }
        query.isResponsePromised |= query.hasReceipt && receipt.promisesResponse(sender.isLong(query.letter));
    }

    /** Handles the notice that the requester has the response, or no longer waits for it. */
    void onCancelled(final Letter letter, final long nowNs) {
        final Letter.Way way = letter.way();
        final InboundQuery query = senders.of(way.source()).findOrNull(way.number(), way.session());
        if (query == null) {
            return;
        }
        if (query.isRetransmitted && letter.isReceipt()) {
            context.retransmitter.onConfirmed(query, letter, nowNs);
        }
        query.cancel();
        // A waiting query would never be answered, so it would keep the slot that it gets until its deadline.
        if (query.reply != null || query.busyAtNs != TimedTask.NEVER) {
            forget(query);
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
        lastReplyLength = reply.encodedLength();
        respond(query, reply, nowNs);
        dispatchWaiting(nowNs);
    }

    private void dispatchWaiting(final long nowNs) {
        for (InboundQuery next = open.admitNextOrNull(); next != null; next = open.admitNextOrNull()) {
            if (next.endNs > nowNs) {
                dispatch(next, expectsDelivery(next, nowNs), nowNs);
            } else {
                forget(next);
            }
        }
    }

    /**
     * Estimates whether the response to a query that has waited would fit the cache, and be sent within half of the remaining time.
     * Otherwise a refusal is better, because the requester can then safely repeat the query.
     */
    private boolean expectsDelivery(final InboundQuery query, final long nowNs) {
        final long backlog = (long) (unsent.size() + open.usedSlots()) * lastReplyLength;
        final double secondsLeft = (query.endNs - nowNs) / NS_PER_SECOND;
        return unsent.isEmpty()
                || (backlog <= limits.queueBytes() && backlog <= secondsLeft / 2 * limits.bytesPerSecond());
    }

    private void respond(final InboundQuery query, final Letter reply, final long nowNs) {
        unsent.add(query);
        open.remove(query);
        query.reply = reply;
        repliedBytes += reply.value().length;
        if (query.letter.spreadUs() == 0) {
            submit(query, nowNs);
        } else {
            // A response that is ready in time takes the place of the receipt, which has its jitter already.
            query.replyAtNs = query.receiptAtNs == TimedTask.NEVER
                    ? nowNs + jitterNs(query)
                    : query.receiptAtNs - Retransmitter.RECEIPT_DELAY_NS;
            context.schedule(query, query.replyAtNs);
        }
        while (isCacheFull()) {
            forget((sent.isEmpty() ? unsent : sent).iterator().next());
        }
    }

    private boolean isCacheFull() {
        final int count = sent.size() + unsent.size();
        return count > CACHED_REPLIES_PER_SLOT * limits.queueLength()
                || (repliedBytes > limits.queueBytes() && count > 1);
    }

    private void submit(final InboundQuery query, final long nowNs) {
        context.queue.submit(query, traffic, nowNs);
    }

    /** Makes the first transmission of a response. */
    void send(final InboundQuery query, final long nowNs) {
        query.isSent = true;
        sent.add(query);
        unsent.remove(query);
        final boolean isLong = hasReceipts(query) && sender.isLong(query.reply);
        query.isRetransmitted = isLong || (hasReceipts(query) && query.isResponsePromised);
        if (isLong && !query.hasReceipt) {
            sendReceipt(query, query.letter, query.via);
        }
        query.receiptAtNs = TimedTask.NEVER;
        final Letter letter = query.toLetter(nowNs);
        if (query.isRetransmitted) {
            context.retransmitter.send(query, letter, nowNs);
        } else {
            context.schedule(query, TimedTask.NEVER);
            sender.send(letter, traffic);
        }
        if (!isLong && tryRelayOnce(query, letter)) {
            query.copies++;
        }
    }

    /** Sends the first relayed copy of a short response, if its query has taken a relay. */
    private boolean tryRelayOnce(final InboundQuery query, final Letter response) {
        if (query.via == 0 || query.isResponseRelayed) {
            return false;
        }
        query.isResponseRelayed = sender.trySendTo(query.via, response, traffic);
        return query.isResponseRelayed;
    }

    void onTimer(final InboundQuery query, final long nowNs) {
        if (query.endNs <= nowNs) {
            forget(query);
            dispatchWaiting(nowNs);
        } else if (query.isRetransmitted) {
            context.schedule(query, context.retransmitter.check(query, nowNs));
        } else if (query.busyAtNs <= nowNs) {
            query.busyAtNs = TimedTask.NEVER;
            context.schedule(query, query.nextStepNs());
            dispatch(query, open.tryAdmit(query) && expectsDelivery(query, nowNs), nowNs);
        } else if (query.replyAtNs <= nowNs) {
            query.replyAtNs = TimedTask.NEVER;
            context.schedule(query, query.nextStepNs());
            submit(query, nowNs);
        } else {
            if (query.receiptAtNs <= nowNs) {
                sendReceipt(query, query.letter, query.via);
            }
            context.schedule(query, query.nextStepNs());
        }
    }

    private void forget(final InboundQuery query) {
        query.isOver = true;
        context.cancel(query);
        query.asker.remove(query);
        if (query.reply == null) {
            query.cancel();
            open.remove(query);
        } else if (sent.remove(query) || unsent.remove(query)) {
            repliedBytes -= query.reply.value().length;
        }
    }

    void abortAll() {
        open.toList().forEach(this::forget);
        for (final Set<InboundQuery> queries : List.of(unsent, sent)) {
            List.copyOf(queries).forEach(this::forget);
        }
    }
}
