package io.gossip.duties.vote;

import io.gossip.NodeId;
import io.gossip.spi.duty.DutyPart;
import io.gossip.spi.duty.DutyRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * One run of two {@link Holder}s and three {@link Voter}s, without threads or a network. The first member requests a lease and works on it
 * without looking at it again, and the second wants the same lease all the time. Events hit the first member before given steps: the first
 * {@value #HOPS} steps are the message hops of its request, and each later step is one second.
 */
final class ScheduleModel {
    static final int HOPS = 4;
    /** The number of steps before which an event can occur. */
    static final int STEPS = HOPS + 5;

    private static final DutyTimes TIMES = DutyTimes.of(Duration.ofSeconds(3));
    private static final List<Integer> VOTERS = List.of(1, 2, 3);
    private static final DutyPart NAME = new DutyPart("job", 0);
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);
    private static final long EPOCH_MS = 1_700_000_000_000L;
    /** Long enough for a lease to expire. */
    private static final int QUIET_SECONDS = 4;

    private static final int RECOVERY_SECONDS = 12;

    /** What the members compete for. */
    enum Subject {
        LOCK,
        RESERVED_LOCK,
        SHARD
    }

    /** What can happen to the first member. */
    enum Event {
        /** A graceful shutdown begins. */
        LEAVE,
        /** The hand-over timeout of a shutdown has passed. */
        CLOSE,
        /** The application cancels its request, or withdraws its offer. */
        CANCEL,
        /** The application extends its lock, or resigns its shard. */
        CHANGE,
        /** The job finishes, or {@code end} may return. */
        FINISH,
        PAUSE,
        /** It reaches no voter. */
        ISOLATE,
        /** It does not reach the last voter. */
        CUT_LINK,
        /** The first voter restarts without a disk. */
        RESTART_VOTER,
        /** All voters restart without disks. */
        RESTART_ALL_VOTERS,
        /** An operator releases the first member's reservation by force. */
        FORCE_RELEASE,
        /** Notifications are lost from now on. */
        LOSE_NOTIFICATIONS,
        /** Pause and network faults end. */
        HEAL
    }

    /** An event, and the step before which it occurs. */
    record Injection(int step, Event event) {}

    /** A request on its way to a voter, or with its reply on the way back. */
    private record Message(Member member, Ballot ballot, long round, int voter, Reply reply) {}

    private final Subject subject;
    private final Voter[] voters = new Voter[VOTERS.size()];
    private final ReservationTable[] tables = new ReservationTable[VOTERS.size()];
    private final Member first = new Member("first", 1);
    private final Member second = new Member("second", 2);
    private final List<Message> inFlight = new ArrayList<>();
    private final List<Message> lost = new ArrayList<>();
    /** Notifications and replies to polls on their way to the second member. */
    private final List<Runnable> hints = new ArrayList<>();

    private final Set<Event> past = EnumSet.noneOf(Event.class);
    private final Set<Event> faults = EnumSet.noneOf(Event.class);
    private long nowNs;
    private boolean hasTwoValidLeases;
    private boolean hasOverlap;
    private boolean hasRevived;

    ScheduleModel(final Subject subject, final List<Injection> schedule) {
        this.subject = subject;
        for (int i = 0; i < voters.length; i++) {
            startVoter(i);
        }
        nowNs = TIMES.grantNs();
        maintainVoters();
        first.request(0);
        for (int step = 0; step < STEPS + QUIET_SECONDS; step++) {
            for (final Injection injection : schedule) {
                if (injection.step == step) {
                    apply(injection.event);
                }
            }
            if (step == 1) {
                second.request(HOUR_NS);
            }
            if (step < HOPS) {
                hop();
            } else {
                passSecond();
            }
        }
        if (subject == Subject.RESERVED_LOCK && first.isWorking && second.isWorking) {
            // The name is free again when the former holder returns.
            second.holder.locks().release(second.lock, nowNs);
            passSecond();
            apply(Event.HEAL);
            passSecond();
            passSecond();
        }
        apply(Event.HEAL);
        apply(Event.FINISH);
        for (int i = 0; i < RECOVERY_SECONDS && !second.isWorking; i++) {
            passSecond();
        }
    }

    boolean hasTwoValidLeases() {
        return hasTwoValidLeases;
    }

    /** Returns whether the first member's lease was valid again after the second member had held it. */
    boolean hasRevived() {
        return hasRevived;
    }

    /** Returns whether both members were working at the same time. */
    boolean hasOverlap() {
        return hasOverlap;
    }

    /** Returns whether the second member got the lease, at the latest after all faults and the first member's work had ended. */
    boolean hasHandedOver() {
        return second.isWorking;
    }

    private void startVoter(final int index) {
        tables[index] = new ReservationTable(0);
        voters[index] = new Voter(TIMES, VOTERS, tables[index], nowNs);
        voters[index].learn(List.of(DutyRecord.NONE), nowNs);
    }

    /** Does what gossip and the voters' agents do once a second. */
    private void maintainVoters() {
        for (int i = 0; i < voters.length; i++) {
            for (final ReservationTable peer : tables) {
                if (peer != tables[i] && peer.pageCount() > 0) {
                    tables[i].copyFrom(peer.pageText(0), peer.clockMs(nowNs), false, nowNs);
                }
            }
            if (voters[i].maintain(nowNs, EPOCH_MS)) {
                voters[i].onWritten(voters[i].addTo(DutyRecord.NONE, nowNs));
            }
        }
    }

    private void apply(final Event event) {
        switch (event) {
            case PAUSE, ISOLATE, CUT_LINK -> faults.add(event);
            case HEAL -> faults.clear();
            case RESTART_VOTER -> startVoter(0);
            case RESTART_ALL_VOTERS -> IntStream.range(0, voters.length).forEach(this::startVoter);
            case FORCE_RELEASE -> forceRelease();
            case LOSE_NOTIFICATIONS -> past.add(event);
            case LEAVE, CLOSE, CANCEL, CHANGE, FINISH -> first.calls.add(event);
        }
        first.run();
    }

    /** Reaches a bare majority. */
    private void forceRelease() {
        if (first.lock != null && first.isWorking) {
            final Ballot release =
                    Ballot.forcedRelease(NAME, first.lock.token(), TimeUnit.NANOSECONDS.toMillis(HOUR_NS));
            answer(0, release);
            answer(1, release);
        }
    }

    /** Only the second member waits, so it receives all notifications. */
    private Reply answer(final int voter, final Ballot ballot) {
        final Reply reply = voters[voter].answer(ballot, nowNs);
        if (!past.contains(Event.LOSE_NOTIFICATIONS)) {
            voters[voter]
                    .notificationsAfter(ballot, nowNs)
                    .values()
                    .forEach(status -> hints.add(() -> second.holder.locks().onQueueStatus(status, nowNs, EPOCH_MS)));
        }
        return reply;
    }

    private void passSecond() {
        nowNs += SECOND_NS;
        maintainVoters();
        for (final Message message : List.copyOf(lost)) {
            if (!message.member.isPaused()) {
                lost.remove(message);
                message.member.holder.onNoReply(message.round, nowNs);
            }
        }
        first.run();
        second.run();
        while (!hints.isEmpty() || inFlight.stream().anyMatch(this::canMove)) {
            hop();
        }
        check();
    }

    private boolean canMove(final Message message) {
        return message.reply == null || !message.member.isPaused();
    }

    private void hop() {
        hints.forEach(Runnable::run);
        hints.clear();
        final List<Message> moving = inFlight.stream().filter(this::canMove).toList();
        inFlight.removeIf(this::canMove);
        for (final Message message : moving) {
            if (message.member == first
                    && (faults.contains(Event.ISOLATE) || (faults.contains(Event.CUT_LINK) && message.voter == 2))) {
                lost.add(message);
            } else if (message.reply == null) {
                final Reply reply = answer(message.voter, message.ballot);
                inFlight.add(new Message(message.member, message.ballot, message.round, message.voter, reply));
            } else {
                message.member.holder.onReply(
                        message.round, message.voter, message.ballot, message.reply, nowNs, EPOCH_MS);
                check();
            }
        }
        first.run();
        second.run();
    }

    private void check() {
        hasTwoValidLeases |= first.isValid() && second.isValid();
        hasOverlap |= first.isWorking && second.isWorking;
        hasRevived |= first.isValid() && second.isWorking && first.isWorking;
    }

    /** A member with its application. */
    private final class Member implements Holder.Effects, LockLease.Listener {
        private final NodeId id;
        private final Holder holder;
        /** Calls of the application that wait for the end of a pause. */
        private final List<Event> calls = new ArrayList<>();

        private LockLease lock;
        private ShardLease shard;
        private boolean isWorking;
        private boolean isBeginning;
        private boolean isEnding;

        Member(final String name, final long seed) {
            id = NodeId.of(name);
            holder = new Holder(id, TIMES, VOTERS, new SplittableRandom(seed), this);
        }

        boolean isPaused() {
            return this == first && faults.contains(Event.PAUSE);
        }

        boolean isValid() {
            final Lease lease = subject == Subject.SHARD ? shard : lock;
            return lease != null && lease.isValid(nowNs);
        }

        private boolean has(final Event event) {
            return this == first && past.contains(event);
        }

        void request(final long waitNs) {
            if (subject == Subject.SHARD) {
                holder.shards().offer(NAME.duty(), 1);
                review(id);
            } else {
                final LockLease.Request request =
                        new LockLease.Request(HOUR_NS, 0, waitNs, subject == Subject.RESERVED_LOCK);
                lock = holder.locks().acquire(NAME, request, this, nowNs);
                holder.run(nowNs, EPOCH_MS);
            }
        }

        /** The second member never learns who holds the shard, so only the voters keep it from starting. */
        private void review(final NodeId assignee) {
            holder.shards().review(Map.of(), Map.of(NAME, assignee), Set.of(), nowNs, EPOCH_MS);
        }

        void run() {
            if (isPaused()) {
                return;
            }
            calls.forEach(this::call);
            calls.clear();
            if (isBeginning) {
                isBeginning = false;
                holder.shards().onBegun(shard, false, nowNs);
            }
            if (has(Event.FINISH) && isWorking && (isEnding || lock != null || has(Event.CLOSE))) {
                finish();
            }
            if (!has(Event.CLOSE)) {
                if (subject == Subject.SHARD) {
                    review(second.id);
                }
                holder.run(nowNs, EPOCH_MS);
            }
        }

        private void call(final Event event) {
            past.add(event);
            if (event == Event.LEAVE || event == Event.CLOSE) {
                holder.leave(nowNs);
            }
            if (event == Event.CLOSE) {
                holder.close(nowNs);
            } else if (event == Event.CANCEL && lock == null) {
                holder.shards().withdraw(NAME.duty(), nowNs);
            } else if (event == Event.CANCEL && !isWorking) {
                holder.locks().cancel(lock, nowNs);
            } else if (event == Event.CHANGE && isWorking && lock == null) {
                holder.shards().resign(shard, nowNs);
            } else if (event == Event.CHANGE && isWorking) {
                holder.locks().extend(lock, 2 * HOUR_NS, 0, isExtended -> {}, nowNs);
            }
        }

        private void finish() {
            isWorking = false;
            if (lock != null) {
                holder.locks().release(lock, nowNs);
            } else if (isEnding) {
                holder.shards().onEnded(shard, nowNs);
            }
        }

        @Override
        public void ask(final Ballot ballot, final long round, final int voter) {
            for (int i = 0; i < voters.length; i++) {
                if (voter < 0 || voter == i) {
                    inFlight.add(new Message(this, ballot, round, i, null));
                }
            }
        }

        @Override
        public void poll(final long requester, final long number, final int voter) {
            final QueueStatus status = voters[voter].poll(requester, nowNs);
            hints.add(() -> holder.onPollReply(number, status, nowNs, EPOCH_MS));
        }

        @Override
        public void begin(final ShardLease begun) {
            shard = begun;
            isWorking = true;
            isBeginning = true;
        }

        @Override
        public void end(final ShardLease ended) {
            isEnding = true;
        }

        @Override
        public void onResult(final LockLease.Result result) {
            isWorking = result == LockLease.Result.ACQUIRED;
        }

        @Override
        public void onLapsed() {}

        @Override
        public void onLost(final LockLease.Loss loss) {}

        @Override
        public void onReleased(final boolean isConfirmed) {}
    }
}
