package io.gossip.core.shell.seeds;

import io.gossip.NodeAddress;
import io.gossip.SeedSource;
import io.gossip.core.shell.address.Names;
import io.gossip.core.shell.address.OwnAddress;
import io.gossip.spi.Arguments;
import io.gossip.spi.PlainText;
import io.gossip.spi.address.NameService;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Queries one seed source on a background thread, one call at a time. After a failure, the previous addresses stay in use.
 * Thread-safe.
 */
final class SeedLookup implements Runnable {
    private final SeedSource source;
    private final OwnAddress own;
    private final NameService names;
    private final Runnable onAnswer;
    private final AtomicBoolean isRunning = new AtomicBoolean();
    private volatile Answer answer = new Answer(0, Set.of(), Set.of(), null);

    /**
     * The new addresses that the running lookup has found so far, each with whether it is a peer's. They are removed after the
     * answer is published, so a reader that reads them before the answer misses none.
     */
    private final Map<NodeAddress, Boolean> partial = new ConcurrentSkipListMap<>();

    private final AtomicLong partialCount = new AtomicLong();

    /**
     * The result of a lookup.
     *
     * @param number the number of lookups so far
     * @param all the addresses from the last successful lookup
     * @param others those addresses that are reachable and not this node's
     * @param failure the failure of this lookup, or null
     */
    record Answer(long number, Set<NodeAddress> all, Set<NodeAddress> others, Throwable failure) {
        /** Returns whether this lookup has succeeded, or an earlier one has found addresses. */
        boolean isResolved() {
            return failure == null || !all.isEmpty();
        }
    }

    /** Creates an instance that calls {@code onAnswer} on the background thread after each lookup and each partial result. */
    SeedLookup(final SeedSource source, final OwnAddress own, final NameService names, final Runnable onAnswer) {
        this.source = source;
        this.own = own;
        this.names = names;
        this.onAnswer = onAnswer;
    }

    /** Starts a lookup. Returns false if one is still running or no thread is available. */
    boolean tryAsk(final Executor threads) {
        if (!isRunning.compareAndSet(false, true)) {
            return false;
        }
        try {
            threads.execute(this);
            return true;
        } catch (final RuntimeException | Error e) {
            // No thread could be started.
            isRunning.set(false);
            return false;
        }
    }

    Answer answer() {
        return answer;
    }

    /** Returns a number that increases when a running lookup finds a new address. */
    long partialCount() {
        return partialCount.get();
    }

    /** Adds the addresses of the last answer and of the running lookup. */
    void addAllTo(final Set<NodeAddress> all) {
        all.addAll(partial.keySet());
        all.addAll(answer.all());
    }

    /** Adds those addresses that are reachable and not this node's. */
    void addOthersTo(final Set<NodeAddress> others) {
        partial.forEach((address, isPeer) -> {
            if (isPeer) {
                others.add(address);
            }
        });
        others.addAll(answer.others());
    }

    @Override
    public void run() {
        final Answer last = answer;
        final long number = last.number() + 1;
        try {
            answer = ask(number);
        } catch (final Throwable e) {
            // The source may be application code, which can throw anything.
            answer = new Answer(number, last.all(), last.others(), e);
        } finally {
            partial.clear();
            isRunning.set(false);
        }
        onAnswer.run();
        // Skip the first lookup, because initialising the logger would slow down the start.
        if (number > 1) {
            System.getLogger("io.gossip").log(System.Logger.Level.DEBUG, this::line);
        }
    }

    /** Returns the log line for the last lookup. */
    String line() {
        final Answer last = answer;
        return PlainText.of(
                "seeds asked, source=" + this + " found=" + last.all().size() + " others="
                        + last.others().size() + (last.failure() == null ? "" : ": " + last.failure()));
    }

    private Answer ask(final long number) throws Exception {
        final Set<NodeAddress> all = new LinkedHashSet<>();
        final Set<NodeAddress> others = new LinkedHashSet<>();
        for (final NodeAddress seed : Arguments.notNull(seeds(), "seeds")) {
            all.add(Names.reachable(seed, "seed"));
            if (isPeer(seed)) {
                others.add(seed);
            }
        }
        return new Answer(number, all, others, null);
    }

    private Collection<NodeAddress> seeds() throws Exception {
        return source instanceof final HostListSource hosts
                ? Names.lookUp(hosts.names(), names, this::onFound)
                : source.seeds();
    }

    private void onFound(final NodeAddress seed) {
        if (!answer.all().contains(seed)) {
            partial.put(seed, isPeer(seed));
            partialCount.incrementAndGet();
            onAnswer.run();
        }
    }

    private boolean isPeer(final NodeAddress seed) {
        return own.canReach(seed) && !own.isOwn(seed);
    }

    /** Returns the source's description, or a placeholder for a lambda. */
    @Override
    public String toString() {
        try {
            return source.getClass().isHidden() ? "seeds(…)" : source.toString();
        } catch (final Throwable e) {
            // The protocol thread calls this too, so it must not throw.
            return source.getClass().getName();
        }
    }
}
