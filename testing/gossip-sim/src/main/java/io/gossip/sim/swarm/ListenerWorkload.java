package io.gossip.sim.swarm;

import io.gossip.NodeId;
import io.gossip.core.shell.DrivenGossiper;
import io.gossip.sim.VirtualNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.random.RandomGenerator;

/**
 * Mirrors the records on some members, whose listener executors are slow and sometimes reject tasks. Once writes stop, each mirror must
 * equal its store. The topic subscriptions of {@link EventWorkload} run on the same executors.
 */
final class ListenerWorkload implements Workload {
    private static final int MAX_MEMBERS = 3;
    private static final int STEPS_PER_OUTAGE = 500;
    private static final int STEPS_PER_RESUBSCRIPTION = 2_000;
    private static final List<String> KEYS = List.of(
            RecordHistory.SEQUENCE.name(),
            RecordHistory.PREFIX + "k0",
            RecordHistory.PREFIX + "job20",
            RecordWriter.EXPIRING_PREFIX + 0);

    /** Some prefixes are nested in others or equal a watched key, and one matches nothing. */
    private static final List<String> PREFIXES = List.of(
            RecordHistory.PREFIX + "k2",
            RecordHistory.PREFIX + "job",
            RecordHistory.PREFIX + "job20",
            RecordHistory.PREFIX + "jobless",
            RecordWriter.EXPIRING_PREFIX);

    private final SwarmRun run;
    private final RandomGenerator random;
    private final Map<NodeId, MirroredNode> members = new TreeMap<>();

    ListenerWorkload(final SwarmRun run) {
        this.run = run;
        this.random = run.random("listeners");
    }

    @Override
    public void onNodeStarted(final VirtualNode node) {
        if (members.size() < MAX_MEMBERS || members.containsKey(node.id())) {
            final MirroredNode member = new MirroredNode(node);
            ((DrivenGossiper) node.gossiper()).listenerExecutor(member);
            member.subscribe();
            members.put(node.id(), member);
        }
    }

    @Override
    public void onStep() {
        for (final MirroredNode member : members.values()) {
            member.mirror.needlessCall().ifPresent(run::fail);
            if (run.phase().isActive() && run.isUsable(member.node)) {
                member.disturb();
            }
        }
    }

    @Override
    public Optional<String> pending() {
        return members.values().stream()
                .filter(member -> run.repaired().contains(member.node))
                .flatMap(member -> member.mirror.difference().stream())
                .findFirst();
    }

    /** The mirror and the listener executor of one process. */
    private final class MirroredNode implements Executor {
        private final VirtualNode node;
        private final int maxDelayMillis = Draw.oneOf(random, 0, 20, 1_000);
        private Duration fullUntil = Duration.ZERO;
        private StoreMirror mirror;

        MirroredNode(final VirtualNode node) {
            this.node = node;
        }

        void subscribe() {
            mirror = new StoreMirror(node.gossiper(), KEYS, PREFIXES, () -> {});
        }

        void disturb() {
            if (random.nextInt(STEPS_PER_OUTAGE) == 0) {
                fullUntil = run.cluster().elapsed().plusMillis(Draw.oneOf(random, 10, 300, 2_000));
            }
            if (random.nextInt(STEPS_PER_RESUBSCRIPTION) == 0) {
                mirror.close();
                subscribe();
            }
        }

        @Override
        public void execute(final Runnable task) {
            if (run.cluster().elapsed().compareTo(fullUntil) < 0) {
                throw new RejectedExecutionException("the simulated executor is full");
            }
            node.runAfter(Duration.ofMillis(random.nextInt(maxDelayMillis + 1)), task);
        }
    }
}
