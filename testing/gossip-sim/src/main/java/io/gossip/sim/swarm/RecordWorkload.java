package io.gossip.sim.swarm;

import io.gossip.ClusterView;
import io.gossip.sim.VirtualNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Gives every member a {@link RecordWriter}, and every replica a {@link ReplicaCheck}. */
final class RecordWorkload implements Workload {
    private static final int STEPS_PER_CHECK = 10;
    private static final int STEPS_PER_CONTENT_CHECK = 30;

    private final SwarmRun run;
    private final RandomGenerator random;
    private final List<RecordWriter> writers = new ArrayList<>();
    private final List<ReplicaCheck> replicas = new ArrayList<>();
    private final Set<Integer> heavyWriters = new HashSet<>();
    private int steps;

    RecordWorkload(final SwarmRun run) {
        this.run = run;
        this.random = run.random("records");
        for (int i = Draw.oneOf(random, 0, 1, 1, 1, 2); i > 0; i--) {
            heavyWriters.add(random.nextInt(run.settings.nodes()));
        }
    }

    @Override
    public void onNodeStarted(final VirtualNode node) {
        if (writers.stream().noneMatch(writer -> writer.node.equals(node))) {
            final RecordWriter added = new RecordWriter(run, node, heavyWriters.contains(writers.size()));
            writers.forEach(other -> replicas.add(new ReplicaCheck(run, added, other.node)));
            writers.add(added);
        }
        replicas.removeIf(replica -> replica.reader.equals(node));
        for (final RecordWriter writer : writers) {
            replicas.add(new ReplicaCheck(run, writer, node));
            if (writer.node.equals(node)) {
                writer.load();
            }
        }
    }

    @Override
    public void onStep() {
        if (++steps % STEPS_PER_CHECK == 0) {
            for (final VirtualNode reader : run.members()) {
                if (reader.isLive()) {
                    final ClusterView view = reader.store().view();
                    replicas.stream()
                            .filter(replica -> replica.reader.equals(reader))
                            .forEach(replica -> replica.checkVersion(view));
                }
            }
        }
        if (steps % (STEPS_PER_CONTENT_CHECK * run.timing.slowdown()) == 0) {
            Draw.oneOf(random, replicas).checkContent();
        }
        for (final RecordWriter writer : writers) {
            if (run.phase().isActive() && run.isUsable(writer.node)) {
                writer.onStep();
            }
        }
    }

    @Override
    public Optional<String> pending() {
        return replicas.stream().flatMap(replica -> replica.pending().stream()).findFirst();
    }

    @Override
    public void onEnd() {
        replicas.forEach(ReplicaCheck::checkContent);
    }
}
