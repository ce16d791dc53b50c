package io.gossip.duties.vote;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/** Virtual time, and a network that loses, duplicates and delays messages until it is repaired. Each seed draws its own rates. */
final class RandomNetwork {
    final SplittableRandom random;

    private final Queue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::timeNs).thenComparingLong(Event::number));
    private long nowNs;
    private long lastNumber;
    private long sentCount;
    private int lossRate;
    private int delayRate;

    private record Event(long timeNs, long number, Runnable action) {}

    RandomNetwork(final long seed) {
        random = new SplittableRandom(seed);
        lossRate = pick(0, 5, 30);
        delayRate = pick(2, 10, 40);
    }

    static long ms(final long millis) {
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }

    boolean chance(final int percent) {
        return random.nextInt(100) < percent;
    }

    int pick(final int... choices) {
        return choices[random.nextInt(choices.length)];
    }

    long nowNs() {
        return nowNs;
    }

    long epochMs() {
        return 1_700_000_000_000L + TimeUnit.NANOSECONDS.toMillis(nowNs);
    }

    long sentCount() {
        return sentCount;
    }

    void repair() {
        lossRate = 0;
        delayRate = 0;
    }

    void loseAll() {
        lossRate = 100;
    }

    void after(final long delayNs, final Runnable action) {
        events.add(new Event(nowNs + delayNs, ++lastNumber, action));
    }

    /** Returns the time of a message, a write to disk or a callback. It can exceed a duty time, as it does when a process is paused. */
    long delayNs() {
        return random.nextLong(ms(chance(delayRate) ? pick(300, 1_500, 5_000) : 5));
    }

    /** Runs one of the two actions: the first on arrival, or the second when the sender gives up. */
    void send(final Runnable onArrival, final Runnable onTimeout) {
        sentCount++;
        if (chance(lossRate)) {
            after(ms(pick(1, 500)), onTimeout);
        } else {
            after(delayNs(), onArrival);
        }
    }

    /** Sometimes delivers another copy of a message, at any time. */
    void duplicate(final Runnable onArrival) {
        if (chance(delayRate)) {
            after(random.nextLong(ms(5_000)), onArrival);
        }
    }

    /** Advances the time, and runs the check after each event. */
    void run(final long durationNs, final Runnable check) {
        final long endNs = nowNs + durationNs;
        while (!events.isEmpty() && events.peek().timeNs <= endNs) {
            final Event next = events.remove();
            nowNs = next.timeNs;
            next.action.run();
            check.run();
        }
        nowNs = endNs;
    }
}
