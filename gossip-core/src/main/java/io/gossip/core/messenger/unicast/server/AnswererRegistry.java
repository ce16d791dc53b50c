package io.gossip.core.messenger.unicast.server;

import io.gossip.Answerer;
import io.gossip.LifecycleException;
import io.gossip.Question;
import io.gossip.Subscription;
import io.gossip.core.callback.ListenerScheduler;
import io.gossip.core.wire.Letter;
import io.gossip.core.wire.LetterKind;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.agrona.concurrent.EpochClock;

/** Holds the application's answerers by topic, and passes incoming queries to them. Survives a stop and start. Thread-safe. */
public final class AnswererRegistry {
    final Map<String, AnswererSubscription<?, ?>> byTopic = new ConcurrentHashMap<>();
    private final ListenerScheduler scheduler;
    private final Consumer<LongConsumer> protocolThread;
    final EpochClock clock;
    private volatile boolean isClosed;

    /** Creates a registry. {@code protocolThread} runs an action on that thread with its time, unless the node has stopped. */
    public AnswererRegistry(
            final ListenerScheduler scheduler, final Consumer<LongConsumer> protocolThread, final EpochClock clock) {
        this.scheduler = scheduler;
        this.protocolThread = protocolThread;
        this.clock = clock;
    }

    public <Q, A> Subscription register(final Question<Q, A> question, final Answerer<Q, A> answerer) {
        final AnswererSubscription<Q, A> subscription = new AnswererSubscription<>(question, answerer, this, scheduler);
        subscription.open();
        if (byTopic.putIfAbsent(question.topic().name(), subscription) != null) {
            subscription.close();
            throw new LifecycleException(
                    "an answerer is already registered, question=" + question + ": close its subscription first");
        }
        if (isClosed) {
            subscription.close();
            throw new LifecycleException("the node is closed, question=" + question);
        }
        return subscription;
    }

    /** Queues a query for its answerer, and returns false if there is none. */
    boolean tryDispatch(final InboundQuery query) {
        final AnswererSubscription<?, ?> subscription =
                byTopic.get(new String(query.letter.topic(), StandardCharsets.UTF_8));
        return subscription != null && subscription.tryPut(query);
    }

    void reply(final InboundQuery query, final LetterKind kind, final int reason, final byte[] value) {
        final Letter reply = query.letter.reply(kind, reason, value);
        protocolThread.accept(nowNs -> query.server.finish(query, reply, nowNs));
    }

    public void close() {
        isClosed = true;
        byTopic.values().forEach(Subscription::close);
    }
}
