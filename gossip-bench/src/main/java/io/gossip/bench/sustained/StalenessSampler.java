package io.gossip.bench.sustained;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SplittableRandom;

/**
 * Measures, for random writes, the time from the intended time of the write until a random other node shows that value or a later one.
 * It polls, because listeners would add a different cost to each store. Not thread-safe.
 */
final class StalenessSampler {
    private static final int SAMPLES_PER_SECOND = 400;
    private static final long MIN_POLL_NS = 50_000;

    /** A sample is polled again after this fraction of its age, which bounds both the error and the cost of a backlog. */
    private static final int POLLS_PER_AGE = 20;

    private record Poll(int reader, int owner, long write, long dueNs) {}

    private final Queue<Poll> polls = new PriorityQueue<>(Comparator.comparingLong(Poll::dueNs));
    private final List<Long> samplesNs = new ArrayList<>();
    private final ReplicatedStore store;
    private final Schedule schedule;

    StalenessSampler(final ReplicatedStore store, final Schedule schedule) {
        this.store = store;
        this.schedule = schedule;
        final SplittableRandom random = new SplittableRandom(schedule.firstValue());
        final int nodes = schedule.nodes();
        final long stride = Math.max(1, (long) schedule.rate() * nodes / SAMPLES_PER_SECOND);
        for (long first = 0; first + stride <= schedule.writes() * nodes; first += stride) {
            final long drawn = first + random.nextLong(stride);
            final int owner = (int) (drawn % nodes);
            final int reader = (owner + random.nextInt(1, nodes)) % nodes;
            polls.add(new Poll(reader, owner, drawn / nodes, schedule.timeNs(owner, drawn / nodes) + MIN_POLL_NS));
        }
    }

    /** Polls until every sampled write has arrived or timed out, and returns the times. */
    List<Long> run() {
        for (Poll poll = polls.poll(); poll != null; poll = polls.poll()) {
            Schedule.parkUntil(poll.dueNs());
            final long value = store.get(poll.reader(), poll.owner(), schedule.key(poll.write()));
            final long nowNs = System.nanoTime();
            final long ageNs = nowNs - schedule.timeNs(poll.owner(), poll.write());
            if (value >= schedule.value(poll.write()) || ageNs >= Schedule.TIMEOUT_NS) {
                samplesNs.add(Math.min(ageNs, Schedule.TIMEOUT_NS));
            } else {
                final long pauseNs = Math.max(MIN_POLL_NS, ageNs / POLLS_PER_AGE);
                polls.add(new Poll(poll.reader(), poll.owner(), poll.write(), nowNs + pauseNs));
            }
        }
        return samplesNs;
    }
}
