package io.gossip.duties;

import io.gossip.GossipException;
import io.gossip.NodeId;
import io.gossip.NodeValue;
import io.gossip.Question;
import io.gossip.duties.vote.Ballot;
import io.gossip.duties.vote.Reply;
import io.gossip.spi.ModuleNode;
import io.gossip.spi.duty.DutyPart;
import io.gossip.spi.duty.DutyRecord;
import io.gossip.spi.duty.ReservationStatus;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** Inspects and force-releases reservations at a majority of the voters. Thread-safe. */
final class ReservationClient {
    /** The timeout of one round of requests. A forced release has two. */
    static final Duration ROUND_TIMEOUT = Duration.ofSeconds(5);

    private static final Comparator<ReservationStatus> BY_VERSION = Comparator.comparingLong(ReservationStatus::token)
            .thenComparingLong(ReservationStatus::serial)
            .thenComparingLong(ReservationStatus::remainingMs);

    private final ModuleNode node;
    private final List<NodeId> voters;
    private final DutyLog log;

    ReservationClient(final ModuleNode node, final List<NodeId> voters, final DutyLog log) {
        this.node = node;
        this.voters = voters;
        this.log = log;
    }

    CompletableFuture<ReservationStatus> inspect(final DutyPart name) {
        return askMajority(name, ReservationStatus.READ, name.duty(), ReservationStatus::read)
                .thenApply(copies -> Collections.max(copies, BY_VERSION));
    }

    /** Returns the status before the release. The release names that token, so it cannot affect a later holder. */
    CompletableFuture<ReservationStatus> forceRelease(final DutyPart name) {
        return inspect(name).thenCompose(status -> {
            if (!status.isActive()) {
                return CompletableFuture.completedFuture(status);
            }
            final String release = Ballot.forcedRelease(name, status.token(), status.remainingMs())
                    .toText();
            return askMajority(name, Ballot.QUESTION, release, ReservationClient::acknowledgement)
                    .thenApply(replies -> {
                        log.onForcedRelease(name, status.token());
                        return status;
                    });
        });
    }

    private static Optional<Reply> acknowledgement(final String text) {
        return Reply.read(text)
                .filter(reply ->
                        reply.verdict() == Reply.Verdict.YES && reply.revision() >= ReservationStatus.FIRST_REVISION);
    }

    /** Returns the application's view of a status, or empty if the name is not blocked. */
    Optional<LockReservation> describe(final String shownName, final DutyPart name, final ReservationStatus status) {
        if (!status.isActive()) {
            return Optional.empty();
        }
        final Optional<NodeId> holder = node.store().storeKeyValue(DutyRecord.KEY).values().stream()
                .filter(stored -> stored.value().orElse(DutyRecord.NONE).holds(name, status.token()))
                .map(NodeValue::id)
                .findFirst();
        return Optional.of(
                new LockReservation(shownName, status.token(), Duration.ofMillis(status.remainingMs()), holder));
    }

    private <T> CompletableFuture<List<T>> askMajority(
            final DutyPart name,
            final Question<String, String> question,
            final String request,
            final Function<String, Optional<T>> parser) {
        final CompletableFuture<List<T>> result = new CompletableFuture<>();
        final List<T> replies = new CopyOnWriteArrayList<>();
        final List<NodeId> missing = new CopyOnWriteArrayList<>();
        for (final NodeId voter : voters) {
            final Object _ = node.messenger()
                    .ask(voter, question, request, ROUND_TIMEOUT)
                    .whenComplete((text, failure) -> {
                        Optional.ofNullable(text)
                                .flatMap(parser)
                                .ifPresentOrElse(replies::add, () -> missing.add(voter));
                        if (replies.size() > voters.size() / 2) {
                            result.complete(List.copyOf(replies));
                        } else if (missing.size() > (voters.size() - 1) / 2) {
                            result.completeExceptionally(
                                    new GossipException(
                                            "no majority of the voters answered, name='" + name.duty() + "' missing="
                                                    + missing
                                                    + ": check that they are ready and do not run an older release, and try again"));
                        }
                    });
        }
        return result;
    }
}
