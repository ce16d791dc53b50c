package io.gossip.core.messenger.unicast;

import io.gossip.Asked;
import io.gossip.NodeId;
import io.gossip.Question;
import io.gossip.core.callback.Encoding;
import io.gossip.core.wire.LetterKind;
import io.gossip.core.wire.Refusal;
import io.gossip.spi.Arguments;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.concurrent.EpochClock;

/** The handle through which an answerer reads a query and responds to it once. Thread-safe. */
final class QueryHandle<Q, A> implements Asked<Q, A> {
    private static final int MAX_REASON_LENGTH = 1_000;

    private final CommandQueue commands;
    private final EpochClock clock;
    private final InboundQuery query;
    private final Question<Q, A> question;
    private final Q value;
    private final AtomicBoolean isDone = new AtomicBoolean();

    QueryHandle(
            final CommandQueue commands,
            final EpochClock clock,
            final InboundQuery query,
            final Question<Q, A> question,
            final Q value) {
        this.commands = commands;
        this.clock = clock;
        this.query = query;
        this.question = question;
        this.value = value;
    }

    @Override
    public NodeId from() {
        return query.from;
    }

    @Override
    public Q value() {
        return value;
    }

    @Override
    public Duration left() {
        final long leftMs = query.endMs - clock.time();
        return query.isCancelled() || leftMs <= 0 ? Duration.ZERO : Duration.ofMillis(leftMs);
    }

    @Override
    public boolean answer(final A answer) {
        final byte[] bytes = Encoding.encode(
                question.answers(),
                Arguments.notNull(answer, "answer"),
                query.server.limits.maxLength(),
                "question=" + question);
        return reply(LetterKind.ANSWER, 0, bytes);
    }

    @Override
    public boolean refuse(final String reason) {
        final byte[] detail = Arguments.notNull(reason, "reason").getBytes(StandardCharsets.UTF_8);
        return reply(
                LetterKind.NONE,
                Refusal.REFUSED.code(),
                Arrays.copyOf(detail, Math.min(detail.length, MAX_REASON_LENGTH)));
    }

    private boolean reply(final LetterKind kind, final int reason, final byte[] bytes) {
        final boolean isFirst = isDone.compareAndSet(false, true);
        if (isFirst) {
            commands.reply(query, kind, reason, bytes);
        }
        return isFirst;
    }
}
