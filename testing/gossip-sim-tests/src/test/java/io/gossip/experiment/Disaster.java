package io.gossip.experiment;

import io.gossip.GossipEvent;
import io.gossip.MembershipMode;
import io.gossip.NodeStatus;
import io.gossip.StoreKey;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Many members are killed, or cut off, at once: how long the others take to know, and how long their writes take meanwhile. */
public final class Disaster {
    private static final Duration SPAN = Duration.ofSeconds(12);
    private static final Duration STEP = Duration.ofMillis(1);
    private static final int STEPS_BETWEEN_WRITES = 50;

    private final VirtualCluster cluster;
    private final List<String> survivors;
    private final Set<String> gone;
    /** For each survivor those that it holds for dead. */
    private final Map<String, Set<String>> found = new HashMap<>();

    private int healthyTakenForDead;

    /**
     * @param healthyTakenForDead by others on the same side
     * @param quorumGivenUpMs until no survivor says UP, -1 when one still does
     * @param allKnownMs until each survivor knows all that are gone, -1 when one does not
     * @param writesMs how long a write among the survivors takes until all have it, in rising order
     */
    public record Result(int healthyTakenForDead, long quorumGivenUpMs, long allKnownMs, List<Long> writesMs) {
        /** @return of the writes */
        public long medianMs() {
            return writesMs.get(writesMs.size() / 2);
        }

        /** @return of the writes */
        public long longestMs() {
            return writesMs.get(writesMs.size() - 1);
        }
    }

    private Disaster(final int nodes, final int lost, final MembershipMode mode, final long seed) {
        this.gone = new HashSet<>(names(nodes - lost, nodes));
        this.survivors = names(0, nodes - lost);
        final Duration spacing = Duration.ofMillis(nodes > 300 ? 10 : 0);
        this.cluster = VirtualCluster.builder()
                .nodes(nodes)
                .membershipMode(mode)
                .seed(seed)
                .keepsEvents(false)
                .startSpacing(spacing)
                .listener((observer, seen) -> {
                    if (seen.event() instanceof GossipEvent.MemberFailed failed) {
                        onFailed(observer.value(), failed.node().value());
                    }
                })
                .start();
        // Until then those who have started see each other, and the others are missing.
        cluster.run(spacing.multipliedBy(nodes));
        cluster.await("all join", cluster.views()::allSeeTheLive, Duration.ofMinutes(5));
        // All ports have been asked by then, and no two seeds are in the same phase.
        cluster.run(Duration.ofMillis(10_000 + 37 * seed));
    }

    /** Nodes are killed. */
    public static Result kill(final int nodes, final int lost, final long seed) {
        final Disaster disaster = new Disaster(nodes, lost, MembershipMode.OPEN, seed);
        disaster.gone.forEach(disaster.cluster::crash);
        return disaster.watch();
    }

    /** Nodes are cut off, together. */
    public static Result cutOff(final int nodes, final int lost, final MembershipMode mode, final long seed) {
        final Disaster disaster = new Disaster(nodes, lost, mode, seed);
        disaster.cluster.partition(disaster.gone.toArray(String[]::new));
        return disaster.watch();
    }

    private static List<String> names(final int from, final int to) {
        return IntStream.range(from, to).mapToObj(i -> "n" + i).toList();
    }

    private void onFailed(final String observer, final String subject) {
        if (gone.contains(observer) == gone.contains(subject)) {
            healthyTakenForDead++;
        } else if (!gone.contains(observer)) {
            found.computeIfAbsent(observer, id -> new HashSet<>()).add(subject);
        }
    }

    private Result watch() {
        final List<OpenWrite> open = new ArrayList<>();
        final List<Long> writesMs = new ArrayList<>();
        long givenUpMs = -1;
        long knownMs = -1;
        for (int ms = 0; ms < SPAN.toMillis(); ms++) {
            if (ms % STEPS_BETWEEN_WRITES == 0 && ms < SPAN.toMillis() / 2) {
                open.add(write(ms));
            }
            cluster.run(STEP);
            final long nowMs = ms + 1L;
            open.removeIf(write -> {
                final boolean isDone = isEverywhere(write);
                if (isDone) {
                    writesMs.add(nowMs - write.sinceMs());
                }
                return isDone;
            });
            givenUpMs = givenUpMs < 0 && survivors.stream().noneMatch(this::isUp) ? nowMs : givenUpMs;
            knownMs = knownMs < 0 && survivors.stream().allMatch(this::knowsAll) ? nowMs : knownMs;
        }
        open.forEach(write -> writesMs.add(SPAN.toMillis()));
        writesMs.sort(null);
        return new Result(healthyTakenForDead, givenUpMs, knownMs, writesMs);
    }

    private record OpenWrite(VirtualNode writer, String value, int sinceMs) {}

    private OpenWrite write(final int ms) {
        final int number = ms / STEPS_BETWEEN_WRITES;
        final VirtualNode writer = cluster.node(survivors.get(number % survivors.size()));
        final String value = "at " + ms;
        cluster.write(writer.id().value(), StoreKey.utf8("key " + number), value);
        return new OpenWrite(writer, value, ms);
    }

    private boolean isEverywhere(final OpenWrite write) {
        final StoreKey<String> key = StoreKey.utf8("key " + write.sinceMs() / STEPS_BETWEEN_WRITES);
        for (int i = survivors.size() - 1; i >= 0; i--) {
            if (cluster.node(survivors.get(i))
                    .store()
                    .value(write.writer().id(), key)
                    .isEmpty()) {
                return false;
            }
        }
        return true;
    }

    private boolean isUp(final String id) {
        return cluster.node(id).store().selfStatus() == NodeStatus.UP;
    }

    private boolean knowsAll(final String id) {
        return found.getOrDefault(id, Set.of()).size() == gone.size();
    }
}
