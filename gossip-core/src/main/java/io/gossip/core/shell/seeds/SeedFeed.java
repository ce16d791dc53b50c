package io.gossip.core.shell.seeds;

import io.gossip.NodeAddress;
import io.gossip.SeedSource;
import io.gossip.core.finding.Finding;
import io.gossip.core.finding.FindingCode;
import io.gossip.core.monitoring.health.HealthMonitor;
import io.gossip.core.node.GossipNode;
import io.gossip.core.node.NodeMemory;
import io.gossip.core.shell.address.OwnAddress;
import io.gossip.core.shell.seeds.AskedSource.Answer;
import io.gossip.core.shell.system.Futures;
import io.gossip.core.shell.system.Upkeep;
import io.gossip.core.task.TimedTask;
import io.gossip.core.view.Census;
import io.gossip.spi.address.BindAddress;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * Has the sources of seeds asked again and again, soon while members are missing and seldom else, and tells the node all that they
 * know as one set. Where a source fails, or knows nobody, there is a finding. One thread at a time, but for {@link #others} and
 * {@link #hasAnswered}.
 */
public final class SeedFeed implements Upkeep {
    private static final long SOON_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long SELDOM_NS = TimeUnit.SECONDS.toNanos(30);
    /** More than a name service takes whose first server is gone. */
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(15);

    private final OwnAddress own;
    private final NodeMemory memory;
    private final Executor threads;
    private final RandomGenerator random;
    private final Feed[] feeds;
    private volatile CompletableFuture<Void> answered = new CompletableFuture<>();
    private volatile Optional<Runnable> listener = Optional.empty();

    /** One source, and what was made of it. */
    private static final class Feed {
        private final AskedSource source;
        private volatile long numberBeforeStart;
        private long seenNumber;
        private long lookNs = Long.MIN_VALUE;
        private long askNs = Long.MIN_VALUE;
        private long askedNs;

        Feed(final AskedSource source) {
            this.source = source;
        }
    }

    /**
     * @param sources where members may be found
     * @param own tells this node's addresses from others'
     * @param memory of the node
     * @param threads may be made to wait
     * @param random draws the pauses
     */
    public SeedFeed(
            final List<SeedSource> sources,
            final OwnAddress own,
            final NodeMemory memory,
            final Executor threads,
            final RandomGenerator random) {
        this.own = own;
        this.memory = memory;
        this.threads = threads;
        this.random = random;
        this.feeds = new Feed[sources.size()];
        for (int i = 0; i < feeds.length; i++) {
            feeds[i] = new Feed(new AskedSource(sources.get(i), own, this::onAnswer));
        }
    }

    private void onAnswer() {
        if (hasAnswered()) {
            answered.complete(null);
        }
        listener.ifPresent(Runnable::run);
    }

    public boolean hasSources() {
        return feeds.length > 0;
    }

    /** A node is about to start: asks all. */
    public void begin() {
        answered = new CompletableFuture<>();
        for (final Feed feed : feeds) {
            feed.numberBeforeStart = feed.source.answer().number();
            // What was known before goes for the next node, too.
            feed.seenNumber = 0;
        }
        for (final Feed feed : feeds) {
            feed.source.tryAsk(threads);
        }
    }

    /** @param value called after each answer from now on, on any thread */
    public void listener(final Runnable value) {
        listener = Optional.of(value);
    }

    /** Waits until {@link #hasAnswered}, and not longer than so. */
    public void awaitAnswers(final long timeoutNs) {
        if (hasAnswered()) {
            return;
        }
        try {
            Futures.await(answered, timeoutNs);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** @return whether each source has answered since {@link #begin}, were it by an exception; any thread */
    public boolean hasAnswered() {
        for (final Feed feed : feeds) {
            if (feed.source.answer().number() == feed.numberBeforeStart) {
                return false;
            }
        }
        return true;
    }

    /** @return where others may be, by all sources together; any thread */
    public Set<NodeAddress> others() {
        final Set<NodeAddress> others = new LinkedHashSet<>();
        for (final Feed feed : feeds) {
            others.addAll(feed.source.answer().others());
        }
        return others;
    }

    /** @return the same with this node's own addresses, and those that it cannot reach; any thread */
    public Set<NodeAddress> all() {
        final Set<NodeAddress> all = new LinkedHashSet<>();
        for (final Feed feed : feeds) {
            all.addAll(feed.source.answer().all());
        }
        return all;
    }

    /** Takes over what was answered, and has asked again whose turn it is. */
    @Override
    public int run(final GossipNode node, final long nowNs) {
        int answers = 0;
        for (final Feed feed : feeds) {
            final Answer answer = feed.source.answer();
            if (answer.number() != feed.seenNumber) {
                feed.seenNumber = answer.number();
                answers++;
                report(feed, answer, node, nowNs);
            }
        }
        if (answers > 0) {
            node.found(others(), nowNs);
        }
        for (final Feed feed : feeds) {
            if (feed.lookNs <= nowNs) {
                look(feed, node, nowNs);
            }
        }
        return answers;
    }

    private void look(final Feed feed, final GossipNode node, final long nowNs) {
        // The first time it has just been asked.
        final boolean isFirst = feed.lookNs == Long.MIN_VALUE;
        feed.lookNs = nowNs + jittered(SOON_NS);
        if (!isFirst && feed.askNs > nowNs && !isAnybodyMissing(node) && !isInDoubt(feed)) {
            return;
        }
        feed.askNs = nowNs + jittered(SELDOM_NS);
        if (isFirst) {
            warnOfStrangers(node, nowNs);
        }
        if (isFirst || feed.source.tryAsk(threads)) {
            feed.askedNs = nowNs;
        } else if (nowNs - feed.askedNs >= PATIENCE_NS) {
            reportSilence(feed, node, nowNs);
        }
    }

    /** Its answer was wrong while members were missing, and may be right now that they are there. */
    private boolean isInDoubt(final Feed feed) {
        return feed.source.answer().failure() == null
                && memory.openFindings().has(FindingCode.SEEDS_NOT_FOUND, feed.source.toString());
    }

    /** Name services list addresses of pods that are gone, and others get those: their cluster is only another one by its id. */
    private void warnOfStrangers(final GossipNode node, final long nowNs) {
        final Finding defaultClusterFinding =
                HealthMonitor.defaultClusterFindingOrNull(node.config(), own.isOnLoopback());
        if (defaultClusterFinding != null) {
            memory.openFindings().report(defaultClusterFinding, nowNs);
        }
    }

    private void reportSilence(final Feed feed, final GossipNode node, final long nowNs) {
        final Answer last = feed.source.answer();
        if (last.failure() == null) {
            find(feed, "has not answered yet", "check that it and its name service work", nowNs);
        } else {
            // It says the same with each call, only late.
            report(feed, last, node, nowNs);
        }
    }

    /** A fifth more or less, so that the nodes of a cluster do not ask all at once. */
    private long jittered(final long ns) {
        return ns - ns / 5 + random.nextLong(2 * ns / 5);
    }

    private static boolean isAnybodyMissing(final GossipNode node) {
        return Census.take(node.config(), node::forEachStatus).isAnybodyMissing();
    }

    private void report(final Feed feed, final Answer answer, final GossipNode node, final long nowNs) {
        if (NameSeeds.isUnknownName(answer.failure())) {
            // Without its words, which differ from one time to the next: also a service that lists nobody yet is
            // unknown.
            find(
                    feed,
                    "has no address, as far as the name service says",
                    "if it is a service of Kubernetes, set publishNotReadyAddresses: true; else check that it is"
                            + " spelled right",
                    nowNs);
        } else if (answer.failure() != null) {
            find(
                    feed,
                    "cannot be asked: " + answer.failure().getClass().getSimpleName() + ": "
                            + answer.failure().getMessage(),
                    "check its spelling, and that its name service, or file, is there",
                    nowNs);
        } else if (isOfNoUse(answer) && isAnybodyMissing(node)) {
            reportUseless(feed, answer, nowNs);
        } else {
            memory.openFindings().end(FindingCode.SEEDS_NOT_FOUND, feed.source.toString());
        }
    }

    private void reportUseless(final Feed feed, final Answer answer, final long nowNs) {
        if (answer.all().stream().allMatch(own::canReach)) {
            final String fact = answer.all().isEmpty() ? "has no address" : "has no address but this node's";
            find(feed, fact, FindingCode.SEEDS_NOT_FOUND.remedy(), nowNs);
        } else {
            find(
                    feed,
                    "has no address that this node can reach, since it is bound to " + own.bind,
                    BindAddress.FOR_BOTH_FAMILIES,
                    nowNs);
        }
    }

    /** One list for all nodes has each of them in it, too: what leads to this one is wrong only when nothing leads to others. */
    private boolean isOfNoUse(final Answer answer) {
        return answer.all().isEmpty() || (hasAnswered() && others().isEmpty());
    }

    private void find(final Feed feed, final String fact, final String remedy, final long nowNs) {
        final String source = feed.source.toString();
        memory.openFindings()
                .report(new Finding(FindingCode.SEEDS_NOT_FOUND, source, "\"" + source + "\" " + fact, remedy), nowNs);
    }

    @Override
    public long deadlineNs() {
        long earliest = TimedTask.NEVER;
        for (final Feed feed : feeds) {
            earliest = Math.min(earliest, feed.lookNs);
        }
        return earliest;
    }
}
