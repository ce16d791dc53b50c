package io.gossip.it.service;

import static org.junit.jupiter.api.Assertions.fail;

import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Sends requests at a steady pace, whether or not earlier ones have been answered, and keeps those that fail. Any thread. */
public final class SteadyRequests implements AutoCloseable {
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long PATIENCE_NS = TimeUnit.MINUTES.toNanos(6);
    /** On a machine that is too busy for the pace, requests wait for earlier ones. */
    private static final int MOST_OPEN = 150;

    private final Callable<String> request;
    private final Semaphore places = new Semaphore(MOST_OPEN);
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<String, Integer> answers = new ConcurrentHashMap<>();
    private final List<Failure> failures = new CopyOnWriteArrayList<>();
    private volatile boolean isOver;

    /**
     * A request that failed.
     *
     * @param sentNs {@link System#nanoTime} when it was sent
     * @param reason what was thrown
     */
    public record Failure(long sentNs, String reason) {}

    /** @param request returns the name of the one who answered; any thread */
    public SteadyRequests(final Callable<String> request) {
        this.request = request;
    }

    /** Waits until a first one is answered: before there may be nobody to ask. Those after that count. */
    void begin() {
        final long endNs = System.nanoTime() + PATIENCE_NS;
        while (!isAnswered(endNs)) {
            LockSupport.parkNanos(10 * PAUSE_NS);
        }
        threads.execute(this::run);
    }

    private boolean isAnswered(final long endNs) {
        try {
            request.call();
            return true;
        } catch (final Exception e) {
            if (System.nanoTime() - endNs > 0) {
                fail("nobody answers", e);
            }
            return false;
        }
    }

    private void run() {
        places.acquireUninterruptibly();
        while (!isOver) {
            threads.execute(this::send);
            LockSupport.parkNanos(PAUSE_NS);
            places.acquireUninterruptibly();
        }
        places.release();
    }

    private void send() {
        final long sentNs = System.nanoTime();
        try {
            answers.merge(request.call(), 1, Integer::sum);
        } catch (final Exception e) {
            failures.add(new Failure(sentNs, e.toString()));
        } finally {
            places.release();
        }
    }

    /** Waits until somebody has answered one more. */
    void awaitAnswerOf(final String name) {
        final int before = answers.getOrDefault(name, 0);
        final long endNs = System.nanoTime() + PATIENCE_NS;
        while (answers.getOrDefault(name, 0) == before) {
            if (System.nanoTime() - endNs > 0) {
                fail("answers nothing, name=" + name + " answers=" + answers + " failures=" + failures);
            }
            LockSupport.parkNanos(PAUSE_NS);
        }
    }

    /** @return how many have been answered */
    public int answered() {
        return answers.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** @return in the order in which they failed */
    public List<Failure> failures() {
        return List.copyOf(failures);
    }

    /** Sends no more, and waits for the answers of those that were sent. Idempotent. */
    @Override
    public void close() {
        isOver = true;
        places.acquireUninterruptibly(MOST_OPEN);
        places.release(MOST_OPEN);
        threads.shutdown();
    }
}
