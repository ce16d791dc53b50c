package io.gossip.core.messenger.event;

import io.gossip.BackPressureException;
import io.gossip.Generation;
import io.gossip.MessageLimits;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.Topic;
import io.gossip.core.callback.ListenerScheduler;
import io.gossip.core.counters.NodeCounters;
import io.gossip.core.finding.Findings;
import io.gossip.store.ChunkBuffer;
import io.gossip.store.CutOutcome;
import io.gossip.store.KeyedHash;
import io.gossip.store.OwnerDigest;
import io.gossip.store.OwnerStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * One random run: a node publishes, begins new lives and cleans up; others hear of it by chunks that are cut short, lost, late, repeated
 * and from each other; some are away for long, some join later. Everything follows from the seed.
 */
final class EventRun {
    static final String TOPIC = "count";
    private static final NodeId PUBLISHER = NodeId.of("p");
    private static final KeyedHash HASH = KeyedHash.of("events", "1");
    private static final StoreKey<Long> KEY = StoreKey.int64("k");
    private static final int STEPS = 400;
    private static final int SLOTS = 8;
    private static final int MAX_BYTES = 1_000;
    private static final long TICK_NS = 25_000_000;
    private static final long KEEP_NS = 40 * TICK_NS;
    private static final int MAX_AWAY = 80;

    private final EventMutation mutation;
    private final SplittableRandom random;
    private final OwnerStore publisher;
    private final EventRetention retention;
    private final List<EventOracle> oracles = new ArrayList<>();
    private final List<Parcel> net = new ArrayList<>();
    private Generation life = new Generation(1, 7);
    private long nowNs;

    /** A chunk on its way. */
    private record Parcel(EventOracle to, ChunkBuffer chunk, long atNs) {}

    private EventRun(final long seed, final EventMutation mutation) {
        this.mutation = mutation;
        random = new SplittableRandom(seed);
        publisher = mutation.open(PUBLISHER, life, HASH);
        publisher.self().events().open(SLOTS, MAX_BYTES, Duration.ofSeconds(1));
        publisher.self().put(KEY, 0L);
        final TopicDispatcher own = new TopicDispatcher(
                publisher.self(),
                publisher.reader(),
                new ListenerScheduler(new NodeCounters()),
                1,
                shown -> true,
                () -> {});
        retention = new EventRetention(
                publisher.self(),
                this::count,
                own,
                new SlowReceiverCheck(new Findings(), TICK_NS),
                TICK_NS,
                MessageLimits.defaults().withKeepEvents(Duration.ofNanos(KEEP_NS)));
    }

    /**
     * @param counts events heard, and missed; added to
     * @return null, or the first mistake
     */
    static String run(final long seed, final EventMutation mutation, final long[] counts) {
        final EventRun run = new EventRun(seed, mutation);
        run.join();
        for (int step = 0; step < STEPS; step++) {
            run.step();
        }
        run.calm();
        String mistake = null;
        for (final EventOracle oracle : run.oracles) {
            counts[0] += oracle.heard();
            counts[1] += oracle.missed();
            final String found = oracle.mistakeAtEnd(run.published());
            mistake = mistake == null ? found : mistake;
        }
        return mistake;
    }

    private long published() {
        return publisher.self().events().last();
    }

    private void count(final long limitNs, final AcknowledgementRound round) {
        round.begin(
                oracles.stream().map(oracle -> oracle.store().reader().selfId()).toList());
        for (final EventOracle oracle : oracles) {
            if (oracle.digest().frontier() == publisher.self().version()) {
                round.onAcknowledged(oracle.store().reader().selfId());
            } else {
                round.onUnanswered();
            }
        }
    }

    private boolean happens(final double share) {
        return random.nextDouble() < share;
    }

    private void step() {
        nowNs += TICK_NS;
        // Bursts, and between them rest that is long enough for a clean-up.
        if (nowNs / (2 * KEEP_NS) % 2 == 0 && happens(0.4)) {
            publish();
        }
        if (happens(0.05)) {
            publisher.self().put(KEY, nowNs);
        }
        if (happens(0.02)) {
            life = new Generation(life.counter() + 1, random.nextLong());
            publisher.self().relive(life);
        }
        if (happens(0.02)) {
            join();
        }
        retention.onWrite(nowNs);
        if (retention.deadlineNs() <= nowNs) {
            retention.run(nowNs);
        }
        for (final EventOracle oracle : oracles) {
            if (happens(0.3)) {
                ask(oracle);
            }
        }
        deliver();
    }

    private void publish() {
        try {
            publisher.self().publish(Topic.int64(TOPIC), published() + 1);
        } catch (final BackPressureException e) {
            // The earlier ones need their places.
        }
    }

    /** Within the time that catching up takes. */
    private void join() {
        final EventOracle oracle =
                new EventOracle("h" + oracles.size(), PUBLISHER, HASH, mutation.initialSync(TICK_NS));
        final long joinNs = nowNs - random.nextInt(EventRetention.HELD_TICKS) * TICK_NS;
        oracle.join(cut(publisher, oracle.digest(), ChunkBuffer.unlimited()), published(), joinNs, nowNs);
        oracles.add(oracle);
    }

    private static ChunkBuffer cut(final OwnerStore from, final OwnerDigest asker, final ChunkBuffer into) {
        final CutOutcome outcome = from.replica().cut(asker, into);
        return outcome == CutOutcome.NOTHING ? null : into;
    }

    /** What it lacks, of the publisher or of another node, comes now, late, twice or never. */
    private void ask(final EventOracle oracle) {
        final OwnerStore from = happens(0.5)
                ? publisher
                : oracles.get(random.nextInt(oracles.size())).store();
        final ChunkBuffer chunk = cut(from, oracle.digest(), ChunkBuffer.limited(1 + random.nextInt(12), MAX_BYTES));
        if (chunk != null) {
            for (int copies = random.nextInt(3); copies > 0; copies--) {
                final int delay = happens(0.1) ? random.nextInt(MAX_AWAY) : random.nextInt(4);
                net.add(new Parcel(oracle, chunk, nowNs + delay * TICK_NS));
            }
        }
    }

    private void deliver() {
        for (int i = net.size() - 1; i >= 0; i--) {
            final Parcel parcel = net.get(i);
            if (parcel.atNs() <= nowNs) {
                net.remove(i);
                parcel.to().merge(parcel.chunk(), nowNs);
            }
        }
    }

    /** All is cleaned up, and then everybody gets what is left. */
    private void calm() {
        nowNs += 2 * KEEP_NS;
        retention.run(nowNs);
        deliver();
        for (final EventOracle oracle : oracles) {
            final ChunkBuffer rest = cut(publisher, oracle.digest(), ChunkBuffer.unlimited());
            if (rest != null) {
                oracle.merge(rest, nowNs);
            }
        }
    }
}
