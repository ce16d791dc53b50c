package io.gossip.duties.vote;

import static io.gossip.duties.vote.RandomNetwork.ms;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeId;
import io.gossip.spi.duty.DutyPart;
import io.gossip.spi.duty.DutyRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * Runs a {@link Holder} in a {@link RandomNetwork} as a member does: after each event, and when it is due. It plays the application, and
 * checks that the holder's reports agree with its callbacks.
 */
final class MemberProcess implements Holder.Effects {
    static final String DUTY = "work";

    /** The speed of this member's clock in percent of the voters' clocks. The protocol tolerates a difference below 5%. */
    private static final int CLOCK_SPEED = 96;

    private static final long HOUR_NS = ms(3_600_000);

    final NodeId id;
    /** The shards and locks that the application has been given, and has neither returned nor lost. */
    final List<Lease> owned = new ArrayList<>();

    private final RandomNetwork network;
    private final List<VoterProcess> voters;
    private final BiConsumer<Long, QueueStatus> notifier;
    private final DutyTimes times;
    private final Holder holder;
    /** The leases that have been requested or granted, and may still be valid. */
    private final List<Lease> leases = new ArrayList<>();

    private long requester;
    private long timerNs = Holder.NEVER;
    private DutyRecord published = DutyRecord.NONE;
    private int openRequests;
    private int unreportedReleases;
    private int losses;
    private int publishCount;
    private boolean hasReserved;
    private boolean isLeaving;
    private boolean isClosed;

    MemberProcess(
            final NodeId id,
            final DutyTimes times,
            final List<Integer> names,
            final RandomNetwork network,
            final List<VoterProcess> voters,
            final BiConsumer<Long, QueueStatus> notifier) {
        this.id = id;
        this.times = times;
        this.network = network;
        this.voters = voters;
        this.notifier = notifier;
        this.holder = new Holder(id, times, names, network.random.split(), this);
    }

    private long nowNs() {
        return network.nowNs() * CLOCK_SPEED / 100;
    }

    long requester() {
        return requester;
    }

    List<Lease> leases() {
        return leases;
    }

    /** Returns how long a lease stays valid, on the voters' clocks. */
    long validityNs(final Lease lease) {
        return lease.claim.remainingNs(nowNs()) * 100 / CLOCK_SPEED;
    }

    DutyRecord published() {
        return published;
    }

    int losses() {
        return losses;
    }

    int publishCount() {
        return publishCount;
    }

    boolean isIdle() {
        return holder.isIdle() && holder.dueNs(nowNs()) == Holder.NEVER;
    }

    boolean hasReserved() {
        return hasReserved;
    }

    // The duty cycle

    private void execute(final Runnable task) {
        if (isClosed) {
            return;
        }
        task.run();
        holder.run(nowNs(), network.epochMs());
        if (holder.pollChanged()) {
            published = holder.record(nowNs());
            publishCount++;
        }
        leases.removeIf(lease -> lease.state == Lease.State.OVER && validityNs(lease) == 0);
        checkReports();
        final long dueNs = Math.max(holder.dueNs(nowNs()), nowNs() + ms(1));
        if (dueNs < timerNs) {
            timerNs = dueNs;
            network.after((dueNs - nowNs()) * 100 / CLOCK_SPEED + 2, () -> {
                if (timerNs == dueNs) {
                    timerNs = Holder.NEVER;
                    execute(() -> {});
                }
            });
        }
    }

    private void checkReports() {
        final Set<Lease> granted = holder.granted().collect(Collectors.toSet());
        assertTrue(granted.stream().allMatch(Lease::isGranted));
        assertTrue(granted.containsAll(owned), "the application is not told of a lost lease");
        assertFalse(holder.isIdle() && (!granted.isEmpty() || openRequests > 0 || holder.isReleasing()));
        assertTrue(holder.isReleasing() || unreportedReleases == 0, "a release is never reported");
        assertTrue(owned.isEmpty() || published.timeMs() == times.grantMs(), "the duty time is not published");
        assertEquals(holder.record(nowNs()).offers(), published.offers());
        assertEquals(published.offers().isEmpty() ? 0 : DutyRecord.REVISION, published.revision());
        assertTrue(!isLeaving || published.offers().isEmpty(), "a member that leaves offers shards");
        assertEquals(
                shardsOf(granted.stream().map(Lease::part).toList()),
                shardsOf(List.copyOf(published.held().keySet())));
    }

    private static Set<DutyPart> shardsOf(final List<DutyPart> names) {
        return names.stream().filter(name -> name.duty().equals(DUTY)).collect(Collectors.toCollection(TreeSet::new));
    }

    // Calls of the application

    void offer(final int shards) {
        execute(() -> holder.shards().offer(DUTY, shards));
    }

    /** Sees no other member's record, so only the voters keep it from the shards that others hold. */
    void review(final Map<DutyPart, NodeId> assignment) {
        execute(() -> holder.shards().review(Map.of(id, published), assignment, Set.of(), nowNs(), network.epochMs()));
    }

    void acquire(final DutyPart name, final long waitNs, final boolean isReserved) {
        execute(() -> {
            final LockListener listener = new LockListener();
            openRequests++;
            hasReserved |= isReserved;
            listener.lock = holder.locks()
                    .acquire(name, new LockLease.Request(HOUR_NS, 0, waitNs, isReserved), listener, nowNs());
            leases.add(listener.lock);
        });
    }

    void release(final LockLease lock) {
        execute(() -> {
            owned.remove(lock);
            unreportedReleases++;
            holder.locks().release(lock, nowNs());
        });
    }

    List<LockLease> ownedLocks() {
        return owned.stream()
                .filter(LockLease.class::isInstance)
                .map(LockLease.class::cast)
                .toList();
    }

    void leave() {
        isLeaving = true;
        execute(() -> holder.leave(nowNs()));
        assertEquals(0, openRequests, "a request outlasts the leave");
    }

    void rejoin() {
        isLeaving = false;
        execute(holder::rejoin);
    }

    void close() {
        holder.close(nowNs());
        isClosed = true;
        assertTrue(leases.stream().allMatch(lease -> validityNs(lease) == 0), "a lease outlasts its holder");
        assertEquals(0, openRequests + unreportedReleases + ownedLocks().size(), "a listener is left waiting");
    }

    // Effects

    @Override
    public void ask(final Ballot ballot, final long round, final int only) {
        requester = ballot.requester();
        final Runnable onTimeout = () -> execute(() -> holder.onNoReply(round, nowNs()));
        for (int i = 0; i < voters.size(); i++) {
            final int voter = i;
            if (only < 0 || only == voter) {
                network.duplicate(() -> answer(voter, ballot));
                network.send(
                        () -> {
                            final Reply reply = answer(voter, ballot);
                            network.send(() -> onReply(round, voter, ballot, reply), onTimeout);
                        },
                        onTimeout);
            }
        }
    }

    private Reply answer(final int index, final Ballot ballot) {
        final Reply reply = voters.get(index).answer(ballot);
        voters.get(index)
                .voter()
                .notificationsAfter(ballot, network.nowNs())
                .forEach((process, status) -> network.send(() -> notifier.accept(process, status), () -> {}));
        return reply;
    }

    private void onReply(final long round, final int voter, final Ballot ballot, final Reply reply) {
        execute(() -> holder.onReply(round, voter, ballot, reply, nowNs(), network.epochMs()));
    }

    void onNotification(final QueueStatus status) {
        execute(() -> holder.locks().onQueueStatus(status, nowNs(), network.epochMs()));
    }

    @Override
    public void poll(final long process, final long number, final int voter) {
        network.send(
                () -> {
                    final QueueStatus status = voters.get(voter).voter().poll(process, network.nowNs());
                    execute(() -> holder.onPollReply(number, status, nowNs(), network.epochMs()));
                },
                () -> execute(() -> holder.onPollReply(number, null, nowNs(), network.epochMs())));
    }

    @Override
    public void begin(final ShardLease shard) {
        owned.add(shard);
        leases.add(shard);
        network.after(0, () -> execute(() -> holder.shards().onBegun(shard, false, nowNs())));
    }

    @Override
    public void end(final ShardLease shard) {
        owned.remove(shard);
        losses += shard.isExpiring(times, nowNs()) ? 1 : 0;
        network.after(network.delayNs(), () -> execute(() -> holder.shards().onEnded(shard, nowNs())));
    }

    private final class LockListener implements LockLease.Listener {
        private LockLease lock;

        @Override
        public void onResult(final LockLease.Result result) {
            openRequests--;
            if (result == LockLease.Result.ACQUIRED) {
                owned.add(lock);
            }
        }

        @Override
        public void onLapsed() {
            losses++;
        }

        @Override
        public void onLost(final LockLease.Loss loss) {
            owned.remove(lock);
            unreportedReleases++;
            losses++;
        }

        @Override
        public void onReleased(final boolean isConfirmed) {
            unreportedReleases--;
        }
    }
}
