package io.gossip.duties;

import io.gossip.LimitExceededException;
import io.gossip.NodeId;
import io.gossip.Question;
import io.gossip.duties.vote.Ballot;
import io.gossip.duties.vote.DutyTimes;
import io.gossip.duties.vote.Holder;
import io.gossip.duties.vote.QueueStatus;
import io.gossip.duties.vote.Reply;
import io.gossip.spi.ModuleNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Carries the holder's requests to the voters, and their replies back to the {@link AgentLoop}. */
final class VoterClient {
    private static final long CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final ModuleNode node;
    private final AgentLoop loop;
    private final List<NodeId> voters;
    private final Duration timeout;
    private final Duration writeTimeout;
    private final Holder holder;
    private final DutyProblems problems;
    private final RefusalTracker refusals;
    private final Ballot settingsCheck;
    private long nextCheckNs;

    VoterClient(
            final ModuleNode node,
            final AgentLoop loop,
            final List<NodeId> voters,
            final DutyTimes times,
            final Holder holder,
            final DutyProblems problems) {
        this.node = node;
        this.loop = loop;
        this.voters = voters;
        this.timeout = Duration.ofNanos(times.timeoutNs());
        this.writeTimeout = Duration.ofNanos(times.writeTimeoutNs());
        this.holder = holder;
        this.problems = problems;
        this.refusals = new RefusalTracker(voters.size());
        this.settingsCheck = Ballot.settingsCheck(
                times,
                voters.stream().map(name -> Ballot.shortHash(name.value())).toList());
    }

    /** Asks whether the voters accept this member's settings: before others hand shards over to it, and for as long as a voter refuses them. */
    void checkSettings(final long nowNs) {
        if (nowNs >= nextCheckNs && (holder.shards().awaitsHandOver() || refusals.isRefusedByAny())) {
            nextCheckNs = nowNs + CHECK_INTERVAL_NS;
            ask(settingsCheck, 0, -1);
        }
    }

    /** See {@link Holder.Effects#ask}. */
    void ask(final Ballot ballot, final long round, final int only) {
        final String text = ballot.toText();
        final Duration limit = ballot.lock().changesReservation() ? writeTimeout : timeout;
        for (int i = 0; i < voters.size(); i++) {
            if (only < 0 || only == i) {
                final int index = i;
                final Object _ = send(voters.get(i), Ballot.QUESTION, text, limit)
                        .whenComplete((answer, failure) ->
                                loop.tryExecute(() -> onAnswer(ballot, round, index, answer, failure)));
            }
        }
    }

    /** See {@link Holder.Effects#poll}. */
    void poll(final long requester, final long number, final int index) {
        final Object _ = send(voters.get(index), QueueStatus.POLL, Long.toString(requester), timeout)
                .whenComplete((answer, failure) -> {
                    final QueueStatus status = Optional.ofNullable(answer)
                            .flatMap(QueueStatus::read)
                            .orElse(null);
                    loop.tryExecute(() -> holder.onPollReply(number, status, loop.nowNs(), node.epochMs()));
                });
    }

    /** Receives a {@link QueueStatus#NOTIFY}. Thread-safe. */
    void onNotification(final String text) {
        QueueStatus.read(text)
                .ifPresent(status ->
                        loop.tryExecute(() -> holder.locks().onQueueStatus(status, loop.nowNs(), node.epochMs())));
    }

    private CompletableFuture<String> send(
            final NodeId voter, final Question<String, String> question, final String text, final Duration limit) {
        try {
            return node.messenger().ask(voter, question, text, limit);
        } catch (final LimitExceededException e) {
            // The node's message limit has been set too low.
            return CompletableFuture.failedFuture(e);
        }
    }

    private void onAnswer(
            final Ballot ballot,
            final long round,
            final int index,
            final @Nullable String answer,
            final @Nullable Throwable failure) {
        final Optional<Reply> reply = Optional.ofNullable(answer).flatMap(Reply::read);
        final long nowNs = loop.nowNs();
        if (reply.isPresent()) {
            problems.onReply(voters.get(index), ballot, reply.get(), nowNs);
            refusals.onReply(index, ballot, reply.get());
            holder.onReply(round, index, ballot, reply.get(), nowNs, node.epochMs());
        } else {
            // A lost settings check need not be followed by another request, so the problem could stay forever.
            if (!ballot.isSettingsCheck()) {
                problems.onNoReply(voters.get(index), failure);
            }
            refusals.onNoReply(index);
            holder.onNoReply(round, nowNs);
        }
        holder.shards().setRefused(refusals.isRefused());
    }
}
