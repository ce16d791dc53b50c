package io.gossip.duties;

import io.gossip.Asked;
import io.gossip.GossipException;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.duties.record.DutyRecord;
import io.gossip.duties.vote.Ballot;
import io.gossip.duties.vote.DutyTimes;
import io.gossip.duties.vote.Reply;
import io.gossip.duties.vote.Voter;
import io.gossip.spi.ModuleNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs this member's {@link Voter}: answers requests, saves reservations and delays the node's readiness until it votes. Thread-safe; requests
 * arrive on the node's listener threads. The publisher calls this class while it holds its own lock, so it is never called with this one held.
 */
final class VoterAgent {
    private static final String STARTING =
            "this voter is waiting until leases from before its start have expired; do not restart the next voter yet";

    private final ModuleNode node;
    private final long originNs;
    private final long leaseNs;
    private final List<NodeId> voters;
    private final ReservationStore reservations;
    private final Voter voter;
    /** When the node was last seen without a quorum. */
    private long notUpNs;

    private boolean isReady;

    VoterAgent(final ModuleNode node, final List<NodeId> voters, final List<Integer> hashes, final DutyTimes times) {
        this.node = node;
        this.originNs = node.nanoTime();
        this.leaseNs = times.grantNs();
        this.voters = voters;
        this.reservations = new ReservationStore(node);
        this.voter = new Voter(times, hashes, reservations.table(), 0);
        final DutyRecord stored = storedRecord();
        voter.recover(stored, 0);
        voter.waitFor(stored.timeMs(), 0);
    }

    /** Returns the record of the previous process, if the node has a durable directory. */
    private DutyRecord storedRecord() {
        try {
            return node.store().value(node.store().nodeId(), DutyRecord.KEY).orElse(DutyRecord.NONE);
        } catch (final GossipException e) {
            return DutyRecord.NONE;
        }
    }

    private long nowNs() {
        return node.nanoTime() - originNs;
    }

    synchronized void start() {
        node.delayReadiness(DutyAgent.SOURCE, STARTING);
        reservations.save(nowNs());
    }

    void answer(final Asked<String, String> asked, final RecordPublisher publisher) {
        final Optional<Ballot> ballot = Ballot.read(asked.value());
        if (ballot.isEmpty()) {
            asked.refuse("the request is of an unknown protocol revision");
            return;
        }
        if (raiseBound(ballot.get())) {
            publisher.republish();
        }
        asked.answer(vote(ballot.get()).toText());
    }

    private synchronized boolean raiseBound(final Ballot ballot) {
        return voter.raiseBound(ballot, nowNs());
    }

    /** A reservation is in this member's record before the requester may rely on it. */
    private synchronized Reply vote(final Ballot ballot) {
        final Reply reply = voter.answer(ballot, nowNs());
        if (!ballot.lock().changesReservation()) {
            return reply;
        }
        reservations.save(nowNs());
        final boolean isSaved = ballot.tokens().keySet().stream().allMatch(reservations.table()::isSaved);
        return isSaved || ballot.kind() == Ballot.Kind.RELEASE
                ? reply
                : Reply.of(Reply.Verdict.FULL, 0).withRevision(reply.revision());
    }

    /** Follows the other voters' records, and drops what has expired. */
    void maintain(final MemberRecords records, final RecordPublisher publisher, final DutyProblems problems) {
        if (update(records)) {
            publisher.republish();
        }
        report(problems);
    }

    private synchronized boolean update(final MemberRecords records) {
        final long nowNs = nowNs();
        final Map<NodeId, DutyRecord> peers = records.of(voters);
        voter.waitFor(records.longestTimeMs(), nowNs);
        peers.forEach((peer, record) -> {
            // After a downgrade a voter still has its pages, but no longer maintains them.
            if (record.revision() > 0) {
                reservations.copyFrom(peer, records.up().containsKey(peer), voter.startupWaitNs(nowNs) > 0, nowNs);
            }
        });
        voter.learn(peers.values(), nowNs);
        final boolean isRecordStale = voter.maintain(nowNs, node.epochMs());
        reservations.save(nowNs);
        return isRecordStale;
    }

    private synchronized void report(final DutyProblems problems) {
        final long nowNs = nowNs();
        notUpNs = node.store().selfStatus() == NodeStatus.UP ? notUpNs : nowNs;
        // Where the other voters have never run this module there is no lease to protect, and waiting would stall the
        // rollout that starts them.
        final boolean isAlone = !voter.hasMetMajority() && nowNs - notUpNs > leaseNs;
        problems.onVoterState(voter.formerTimeMs(nowNs), voter.isFull(nowNs), isAlone);
        if (!isReady && (voter.isVoting(nowNs) || isAlone)) {
            isReady = true;
            node.delayReadiness(DutyAgent.SOURCE, "");
        }
    }

    /** Returns whether the voter votes and has reported so. */
    synchronized boolean isVoting() {
        return isReady && voter.isVoting(nowNs());
    }

    synchronized DutyRecord addTo(final DutyRecord record) {
        return voter.addTo(record, nowNs());
    }

    synchronized void onWritten(final DutyRecord record) {
        voter.onWritten(record);
    }
}
