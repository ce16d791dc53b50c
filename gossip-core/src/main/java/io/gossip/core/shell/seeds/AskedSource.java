package io.gossip.core.shell.seeds;

import io.gossip.NodeAddress;
import io.gossip.SeedSource;
import io.gossip.core.shell.address.Names;
import io.gossip.core.shell.address.OwnAddress;
import io.gossip.spi.Arguments;
import io.gossip.spi.PlainText;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A source of seeds, asked on a thread that may wait: one call at a time, however long it takes. What it said last stays in use
 * when it fails. Any thread.
 */
final class AskedSource implements Runnable {
    private final SeedSource source;
    private final OwnAddress own;
    private final Runnable onAnswer;
    private final AtomicBoolean isUnderWay = new AtomicBoolean();
    private volatile Answer answer = new Answer(0, Set.of(), Set.of(), null);

    /**
     * What came of a call.
     *
     * @param number of the call, 0 when there was none
     * @param all the last addresses that it could say
     * @param others those of them that this node can reach and that are not its own
     * @param failure why it could not say more this time, or null
     */
    record Answer(long number, Set<NodeAddress> all, Set<NodeAddress> others, Throwable failure) {}

    /**
     * @param own this node's
     * @param onAnswer called after each, on the thread of the source
     */
    AskedSource(final SeedSource source, final OwnAddress own, final Runnable onAnswer) {
        this.source = source;
        this.own = own;
        this.onAnswer = onAnswer;
    }

    /** @return whether it is asked now; not while it still thinks about the last time, or there is no thread */
    boolean tryAsk(final Executor threads) {
        if (!isUnderWay.compareAndSet(false, true)) {
            return false;
        }
        try {
            threads.execute(this);
            return true;
        } catch (final RuntimeException | Error e) {
            // No thread to be had, or a thread factory that fails.
            isUnderWay.set(false);
            return false;
        }
    }

    Answer answer() {
        return answer;
    }

    @Override
    public void run() {
        final Answer last = answer;
        final long number = last.number() + 1;
        try {
            answer = ask(number);
        } catch (final Throwable e) {
            // Other people's code, which may throw anything.
            answer = new Answer(number, last.all(), last.others(), e);
        } finally {
            isUnderWay.set(false);
        }
        onAnswer.run();
        // Not the first time: a node that starts has better things to do than to wait for a logger.
        if (number > 1) {
            System.getLogger("io.gossip").log(System.Logger.Level.DEBUG, this::line);
        }
    }

    /** Returns what came of the last call, for the log. */
    String line() {
        final Answer last = answer;
        return PlainText.of(
                "seeds asked, source=" + this + " found=" + last.all().size() + " others="
                        + last.others().size() + (last.failure() == null ? "" : ": " + last.failure()));
    }

    private Answer ask(final long number) throws Exception {
        final Set<NodeAddress> all = new LinkedHashSet<>();
        final Set<NodeAddress> others = new LinkedHashSet<>();
        for (final NodeAddress seed : Arguments.notNull(source.seeds(), "seeds")) {
            all.add(Names.reachable(seed, "seed"));
            if (own.canReach(seed) && !own.isOwn(seed)) {
                others.add(seed);
            }
        }
        return new Answer(number, all, others, null);
    }

    /** As the user wrote it, where the source has a word for itself. */
    @Override
    public String toString() {
        try {
            return source.getClass().isHidden() ? "seeds(…)" : source.toString();
        } catch (final Throwable e) {
            // The protocol thread asks for this, too.
            return source.getClass().getName();
        }
    }
}
