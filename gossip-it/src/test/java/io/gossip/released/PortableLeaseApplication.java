package io.gossip.released;

import io.gossip.duties.Duties;
import io.gossip.duties.Duty;
import io.gossip.duties.DutyLock;
import io.gossip.duties.Term;
import io.gossip.spi.ModuleNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Uses only the released API of gossip-duties, so that it can be loaded with either build. */
public final class PortableLeaseApplication implements LeaseApplication, Duty {
    private final List<Term> terms = new ArrayList<>();
    private Duties duties;

    Duties duties() {
        return duties;
    }

    @Override
    public void start(final ModuleNode node, final String voters) {
        duties = Duties.of(node, Duration.ofSeconds(3), voters);
    }

    @Override
    public void offer(final int shards) {
        duties.offer("work", shards, this);
    }

    /** Also receives the locks, so that {@link #held} lists them. */
    @Override
    public void begin(final Term term) {
        terms.add(term);
    }

    @Override
    public void end(final Term term) {
        terms.remove(term);
    }

    @Override
    public CompletableFuture<Boolean> lock(final String name, final Duration atMost, final Duration atLeast) {
        return duties.takeLater(name, atMost, atLeast).thenApply(lock -> {
            lock.ifPresent(this::begin);
            return lock.isPresent();
        });
    }

    @Override
    public CompletableFuture<?> waitFor(final String name, final Duration timeout) {
        return duties.lock(name, timeout).acquireAsync(timeout);
    }

    @Override
    public void unlock() {
        for (final Term term : List.copyOf(terms)) {
            if (term instanceof DutyLock lock && !term.duty().equals("work")) {
                lock.close();
                end(lock);
            }
        }
    }

    @Override
    public List<String> held() {
        return terms.stream()
                .filter(Term::holds)
                .map(term -> term.duty() + '/' + term.part())
                .toList();
    }

    @Override
    public void close() {
        duties.close();
    }
}
