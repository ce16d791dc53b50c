package io.gossip.duties.vote;

import io.gossip.NodeId;
import io.gossip.spi.duty.DutyRecord;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Detects that this member keeps losing its shards because it reaches the voters only now and then. Each answered round would otherwise make it
 * a candidate again, and healthy members would hand their shards over to it.
 *
 * <p>A loss is judged shortly after the member has reached the voters again, when its copies of the other records are current. It is put down to
 * an outage if a majority of the voters was down, if one was starting, or if the other members have lost all their leases too. A member whose
 * rounds are prompt again has recovered from a pause or a partition, and is not flapping however often that happens. Not thread-safe.
 */
final class FlapDetector {
    /** The member counts as healthy when a majority has answered all its rounds for this long. */
    private static final long RECOVERY_NS = TimeUnit.SECONDS.toNanos(45);

    /** It also counts as healthy after this many prompt rounds without a missed one. */
    private static final int RECOVERY_ROUNDS = 3;

    private static final long RECORD_DELAY_NS = TimeUnit.SECONDS.toNanos(1);

    /** Two losses within this many lease times count as flapping. */
    private static final int WINDOW_LEASES = 20;

    private final long leaseNs;
    private final long replyLimitNs;
    private final List<Integer> voters;
    private final VoterHealth health;

    /** The other members' records from before the loss, when they last listed a lease. */
    private Map<NodeId, DutyRecord> witnesses = Map.of();

    private long witnessedNs;
    private long lossNs = Holder.NEVER;
    private long reachedNs = Holder.NEVER;
    private long previousLossNs = Long.MIN_VALUE;
    private long outageNs = Long.MIN_VALUE;
    private long flappingUntilNs;

    FlapDetector(final BallotFactory ballots, final VoterHealth health) {
        this.leaseNs = ballots.times().grantNs();
        this.replyLimitNs = ballots.times().timeoutNs();
        this.voters = ballots.voters();
        this.health = health;
    }

    /** Notes that a shard could not be renewed or acquired in time. Further losses before the judgement count as the same one. */
    void onLoss(final long nowNs) {
        lossNs = Math.min(lossNs, nowNs);
    }

    /** Returns whether a judgement waits for a further round. The first one after a partition is slow if only a repeated request has arrived. */
    boolean needsRound() {
        return reachedNs != Holder.NEVER
                && health.promptRounds() == 0
                && !health.hasAnsweredSince(reachedNs)
                && health.missedNs() <= reachedNs + replyLimitNs;
    }

    boolean isFlapping(final long nowNs) {
        return nowNs < flappingUntilNs;
    }

    /**
     * Follows the cluster, and returns whether a repeated loss has just been confirmed.
     *
     * @param up the members that are up, including this one
     * @param others their records without this member's, which must not change afterwards
     */
    boolean review(final Set<NodeId> up, final Map<NodeId, DutyRecord> others, final long nowNs) {
        if (health.promptRounds() >= RECOVERY_ROUNDS) {
            flappingUntilNs = Math.min(flappingUntilNs, nowNs);
        }
        if (up.stream()
                        .filter(id -> voters.contains(Ballot.shortHash(id.value())))
                        .count()
                <= voters.size() / 2) {
            outageNs = nowNs;
        } else if (isFlapping(nowNs) && health.missedNs() > outageNs + leaseNs) {
            flappingUntilNs = Math.max(flappingUntilNs, health.missedNs() + RECOVERY_NS);
        }
        if (lossNs == Holder.NEVER) {
            if (nowNs - witnessedNs > leaseNs || listsLease(others)) {
                witnesses = others;
                witnessedNs = nowNs;
            }
        } else if (health.hasAnsweredSince(lossNs)) {
            reachedNs = Math.min(reachedNs, nowNs);
        }
        return nowNs - RECORD_DELAY_NS >= reachedNs && !needsRound() && judge(others, nowNs);
    }

    private boolean judge(final Map<NodeId, DutyRecord> others, final long nowNs) {
        final boolean isOutage = Math.max(outageNs, health.startingNs()) >= lossNs - leaseNs
                || (listsLease(witnesses) && !hasSurvivingLease(others));
        final boolean isRepeated =
                !isOutage && health.promptRounds() == 0 && previousLossNs >= lossNs - WINDOW_LEASES * leaseNs;
        previousLossNs = isOutage ? previousLossNs : nowNs;
        flappingUntilNs = isRepeated ? nowNs + RECOVERY_NS : flappingUntilNs;
        lossNs = Holder.NEVER;
        reachedNs = Holder.NEVER;
        return isRepeated;
    }

    private static boolean listsLease(final Map<NodeId, DutyRecord> records) {
        return records.values().stream().anyMatch(record -> !record.held().isEmpty());
    }

    private boolean hasSurvivingLease(final Map<NodeId, DutyRecord> others) {
        return witnesses.entrySet().stream()
                .anyMatch(witness -> !Collections.disjoint(
                        witness.getValue().held().entrySet(),
                        others.getOrDefault(witness.getKey(), DutyRecord.NONE)
                                .held()
                                .entrySet()));
    }
}
