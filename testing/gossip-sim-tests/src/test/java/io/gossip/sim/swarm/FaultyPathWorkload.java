package io.gossip.sim.swarm;

import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.PeerLink;
import io.gossip.Question;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.Bandwidth;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Gives one requester a lasting fault of its path during {@link Phase#PROGRESS}: a cut in one or both directions, a short queue or a
 * narrow link. All its requests must be answered, and once it has had time to adapt, most must be sent only once.
 */
public final class FaultyPathWorkload implements Workload {
    private static final Question<String, String> WORK = Question.utf8("path");
    private static final int ADAPTING_STEPS = 400;
    private static final double COPIES_WITHOUT_LOSS = 0.25;

    /** A round trip crosses the link of a relay four times, so 5 % loss needs another 0.23 copies. A relay with more loss must be left. */
    private static final double COPIES_WITH_LOSSY_RELAY = 0.5;

    private enum Fault {
        NARROW_LINK,
        CUT,
        SHORT_QUEUE,
        REQUESTS_CUT,
        ANSWERS_CUT
    }

    private final SwarmRun run;
    private final VirtualCluster cluster;
    private final int maxOpen;
    private final List<String> violations = new ArrayList<>();
    private VirtualNode client;
    private int steps;
    private int open;
    private long asked;
    private long copiesBefore;
    private double maxCopiesPerRequest = COPIES_WITHOUT_LOSS;

    public FaultyPathWorkload(final SwarmRun run) {
        this.run = run;
        this.cluster = run.cluster();
        this.maxOpen = Draw.oneOf(run.random("paths"), 20, 200, 300);
    }

    @Override
    public void onNodeStarted(final VirtualNode node) {
        node.messenger().answer(WORK, request -> request.answer(""));
    }

    @Override
    public void onPhase(final Phase phase) {
        if (phase == Phase.PROGRESS) {
            client = run.repaired().get(1);
            // Consecutive seeds take the faults in turn. A cut needs a third member as its relay.
            final Fault fault = Fault.values()[Math.floorMod(run.streams.seed(), Fault.values().length)];
            inject(
                    run.repaired().size() > 2 ? fault : Fault.NARROW_LINK,
                    client.id().value());
        } else if (phase == Phase.DRAIN) {
            final boolean hasAdapted = steps >= 2 * ADAPTING_STEPS;
            if (hasAdapted && (double) (copies() - copiesBefore) > (double) asked * maxCopiesPerRequest) {
                run.fail(asked + " requests have needed " + (copies() - copiesBefore) + " copies");
            }
            cluster.mend(client.id().value(), "n0");
            cluster.mend("n0", client.id().value());
            run.links.apply();
        }
    }

    private void inject(final Fault fault, final String id) {
        run.note(fault + " for " + id + ", maxOpen=" + maxOpen);
        if (fault != Fault.NARROW_LINK
                && fault != Fault.SHORT_QUEUE
                && run.members().stream().anyMatch(this::isLossy)) {
            maxCopiesPerRequest = COPIES_WITH_LOSSY_RELAY;
        }
        switch (fault) {
            case NARROW_LINK -> cluster.bandwidth(id, Bandwidth.ofKilobits(2_000));
            case SHORT_QUEUE ->
                cluster.bandwidth(id, Bandwidth.ofKilobits(10_000).withQueue(Duration.ofMillis(10)));
            case REQUESTS_CUT -> cluster.cut(id, "n0");
            case ANSWERS_CUT -> cluster.cut("n0", id);
            case CUT -> {
                cluster.cut(id, "n0");
                cluster.cut("n0", id);
            }
        }
    }

    private boolean isLossy(final VirtualNode node) {
        return run.links.current(node).loss() > 0;
    }

    /** The faults may have left the requests on the reliable lane. The time to adapt begins when they return to datagrams. */
    private boolean avoidsDatagrams() {
        return client.store().view().members().get(NodeId.of("n0")).link().state() == PeerLink.State.RELIABLE_ONLY;
    }

    private long copies() {
        return client.node().counters().value(NodeCounter.QUESTIONS_REPEATED);
    }

    @Override
    public void onStep() {
        violations.forEach(run::fail);
        if (run.phase() != Phase.PROGRESS) {
            return;
        }
        if ((steps > 0 || !avoidsDatagrams()) && ++steps == ADAPTING_STEPS) {
            asked = 0;
            copiesBefore = copies();
        }
        for (; open < maxOpen; open++, asked++) {
            final var _ = client.messenger()
                    .ask(NodeId.of("n0"), WORK, "x".repeat(1_000), Duration.ofSeconds(10))
                    .whenComplete((answer, failure) -> {
                        open--;
                        if (failure != null) {
                            violations.add("a request of " + client.id() + " failed: " + failure);
                        }
                    });
        }
    }

    @Override
    public Optional<String> pending() {
        violations.forEach(run::fail);
        return open == 0 ? Optional.empty() : Optional.of(open + " requests are open");
    }
}
