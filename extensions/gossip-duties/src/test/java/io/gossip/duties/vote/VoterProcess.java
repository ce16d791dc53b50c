package io.gossip.duties.vote;

import static io.gossip.duties.vote.RandomNetwork.ms;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.spi.duty.DutyPart;
import io.gossip.spi.duty.DutyRecord;
import java.util.List;
import java.util.function.Supplier;

/** Runs a {@link Voter} in a {@link RandomNetwork}, with a slow disk. A restart loses the grants and the writes under way. */
final class VoterProcess {
    private final RandomNetwork network;
    private final List<Integer> names;
    private final Supplier<List<DutyRecord>> allRecords;
    private ReservationTable reservations = new ReservationTable(0);
    private DutyRecord stored = DutyRecord.NONE;
    private long storedNumber;
    private long lastNumber;
    private Voter voter;

    VoterProcess(
            final RandomNetwork network,
            final List<Integer> names,
            final Supplier<List<DutyRecord>> allRecords,
            final DutyTimes times) {
        this.network = network;
        this.names = names;
        this.allRecords = allRecords;
        this.voter = new Voter(times, names, reservations, network.nowNs());
        network.after(0, this::maintain);
    }

    Voter voter() {
        return voter;
    }

    DutyRecord stored() {
        return stored;
    }

    boolean hasReservation(final DutyPart name) {
        return reservations.status(name, network.nowNs()).remainingMs() > 0;
    }

    void restartWithoutReservations(final DutyTimes times) {
        reservations = new ReservationTable(0);
        restart(times);
    }

    void restart(final DutyTimes times) {
        final long nowNs = network.nowNs();
        final ReservationTable saved = reservations;
        reservations = new ReservationTable(0);
        for (int page = 0; page < saved.pageCount(); page++) {
            reservations.restore(page, saved.pageText(page));
        }
        voter = new Voter(times, names, reservations, nowNs);
        voter.recover(stored, nowNs);
        voter.waitFor(stored.timeMs(), nowNs);
    }

    private void maintain() {
        voter.learn(allRecords.get(), network.nowNs());
        if (voter.maintain(network.nowNs(), network.epochMs())) {
            write();
        }
        network.after(ms(voter.isVoting(network.nowNs()) ? 1_000 : 200), this::maintain);
    }

    private void write() {
        final Voter writer = voter;
        final DutyRecord record = voter.addTo(DutyRecord.NONE, network.nowNs());
        final long number = ++lastNumber;
        network.after(network.delayNs(), () -> {
            if (writer == voter && number > storedNumber) {
                stored = record;
                storedNumber = number;
                voter.onWritten(record);
            }
        });
    }

    Reply answer(final Ballot ballot) {
        if (voter.raiseBound(ballot, network.nowNs())) {
            write();
        }
        final Reply reply = voter.answer(ballot, network.nowNs());
        if (ballot.kind() != Ballot.Kind.RELEASE && reply.verdict() == Reply.Verdict.YES) {
            assertTrue(
                    ballot.tokens().values().stream().allMatch(token -> token <= stored.bound()),
                    "a token above the stored bound is granted");
        }
        return reply;
    }

    /** Returns for how long this voter will refuse the name to all processes but one, even if it restarts. */
    long protectionNs(final DutyPart name, final long owner) {
        final Grant grant = voter.grant(name);
        final long grantNs = grant != null && grant.owner() == owner ? grant.remainingNs(network.nowNs()) : 0;
        return Math.max(Math.min(grantNs, ms(stored.timeMs())), voter.startupWaitNs(network.nowNs()));
    }
}
