package io.gossip.core.messenger.unicast;

import io.gossip.Answerer;
import io.gossip.NodeCounter;
import io.gossip.Question;
import io.gossip.core.callback.BuiltInListener;
import io.gossip.core.callback.Encoding;
import io.gossip.core.callback.ListenerKind;
import io.gossip.core.callback.ListenerScheduler;
import io.gossip.core.callback.SerialSubscription;
import io.gossip.core.wire.LetterKind;
import io.gossip.core.wire.Refusal;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.EpochClock;

/**
 * Queues the queries of one topic, and passes them to the application's answerer one at a time. Thread-safe.
 *
 * @param <Q> the type of the queries
 * @param <A> the type of the responses
 */
final class AnswererSubscription<Q, A> extends SerialSubscription {
    private final AnswererRegistry registry;
    private final CommandQueue commands;
    private final EpochClock clock;
    private final Question<Q, A> question;
    private final Answerer<Q, A> answerer;
    private final Queue<InboundQuery> queries = new ConcurrentLinkedQueue<>();
    private final AtomicLong dropped = new AtomicLong();

    /** Spaces the scans of the queue, so that a query costs constant time. Protocol thread only. */
    private int putsUntilPurge;

    AnswererSubscription(
            final Question<Q, A> question,
            final Answerer<Q, A> answerer,
            final AnswererRegistry registry,
            final ListenerScheduler scheduler,
            final CommandQueue commands,
            final EpochClock clock) {
        super(scheduler, ListenerKind.EVENT.unlessModule(answerer));
        this.registry = registry;
        this.commands = commands;
        this.clock = clock;
        this.question = question;
        this.answerer = answerer;
    }

    @Override
    protected boolean needsReadyThread() {
        return !(answerer instanceof BuiltInListener);
    }

    /** Queues a query, and returns false if the subscription is closed. */
    boolean tryPut(final InboundQuery query) {
        if (isClosed()) {
            return false;
        }
        // The server limits only the open queries, so expired ones must not pile up behind a blocked answerer.
        if (--putsUntilPurge < 0) {
            queries.removeIf(InboundQuery::isCancelled);
            putsUntilPurge = queries.size() / 4;
        }
        queries.add(query);
        signal();
        if (isClosed()) {
            refuseQueued();
        }
        return true;
    }

    @Override
    protected boolean deliverNext() {
        final InboundQuery query = queries.poll();
        if (query != null) {
            answer(query);
        }
        return query != null;
    }

    private void answer(final InboundQuery query) {
        if (query.isCancelled()) {
            return;
        }
        final Q value;
        try {
            value = Encoding.decode(question.topic().codec(), query.letter.value());
        } catch (final RuntimeException e) {
            scheduler.counters().increment(NodeCounter.VALUES_UNDECODED);
            new QueryHandle<>(commands, clock, query, question, null)
                    .refuse("the member cannot decode the query, question=" + question);
            return;
        }
        final QueryHandle<Q, A> call = new QueryHandle<>(commands, clock, query, question, value);
        try {
            answerer.onQuestion(call);
        } catch (final Throwable e) {
            call.refuse("the member's answerer threw an exception, question=" + question);
            onFailure(e);
        }
    }

    @Override
    protected void onClose() {
        registry.remove(question.topic().name(), this);
        refuseQueued();
    }

    private void refuseQueued() {
        for (InboundQuery query = queries.poll(); query != null; query = queries.poll()) {
            dropped.incrementAndGet();
            commands.reply(query, LetterKind.NONE, Refusal.NO_ANSWERER.code(), new byte[0]);
        }
    }

    @Override
    public long droppedCount() {
        return dropped.get();
    }
}
