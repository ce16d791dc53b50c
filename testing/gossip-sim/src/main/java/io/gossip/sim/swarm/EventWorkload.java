package io.gossip.sim.swarm;

import io.gossip.BackPressureException;
import io.gossip.MessageLimits;
import io.gossip.NodeId;
import io.gossip.Topic;
import io.gossip.sim.VirtualNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Publishes bursts of events on one member. Once it is repaired, the other repaired members must get them in order, and get the last. */
final class EventWorkload implements Workload {
    private static final Topic<Long> TOPIC = Topic.int64("swarm");
    private static final int STEPS_PER_BURST = 100;
    private static final Duration MAX_BACK_PRESSURE = Duration.ofSeconds(10);

    private final SwarmRun run;
    private final RandomGenerator random;
    private final VirtualNode publisher;
    private final int burstSize;
    private final Map<NodeId, Long> lastReceived = new HashMap<>();
    private final List<String> violations = new ArrayList<>();
    private long published;
    private Duration acceptedAt = Duration.ZERO;

    EventWorkload(final SwarmRun run) {
        this.run = run;
        this.random = run.random("events");
        this.publisher = run.cluster().node("n0");
        this.burstSize =
                Draw.oneOf(random, 0, 0, 1, 10, MessageLimits.defaults().eventSlots() + 10);
        run.note(publisher.id() + " publishes bursts of " + burstSize + " events");
    }

    @Override
    public void onNodeStarted(final VirtualNode node) {
        lastReceived.put(node.id(), 0L);
        node.messenger().subscribeWithEarlier(TOPIC, message -> {
            final long previous = lastReceived.put(node.id(), message.value());
            if (message.value() <= previous
                    && run.phase() == Phase.PROGRESS
                    && run.repaired().contains(node)) {
                // The node would catch an error that its listener throws.
                violations.add(node.id() + " received event " + message.value() + " after " + previous);
            }
        });
    }

    @Override
    public void onStep() {
        violations.forEach(run::fail);
        if (run.phase().isActive()
                && run.isUsable(publisher)
                && random.nextInt(STEPS_PER_BURST * run.timing.slowdown()) == 0) {
            publishBurst();
        }
    }

    private void publishBurst() {
        run.countOperations(1);
        try {
            for (int i = 0; i < burstSize; i++) {
                publisher.messenger().publish(TOPIC, published + 1);
                published++;
                acceptedAt = run.cluster().elapsed();
            }
        } catch (final BackPressureException e) {
            if (run.phase() == Phase.PROGRESS
                    && run.cluster().elapsed().minus(acceptedAt).compareTo(run.timing.ofRounds(MAX_BACK_PRESSURE))
                            > 0) {
                run.fail("events have been refused since " + acceptedAt.toMillis() + " ms: " + e.getMessage());
            }
        }
    }

    @Override
    public Optional<String> pending() {
        return run.repaired().stream()
                .filter(node -> run.phase() == Phase.DRAIN && lastReceived.get(node.id()) != published)
                .findFirst()
                .map(node -> node.id() + " has not received event " + published);
    }
}
