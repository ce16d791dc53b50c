package io.gossip.sim.scenario;

import io.gossip.sim.VirtualCluster;
import io.gossip.sim.experiment.Scenario;
import io.gossip.sim.experiment.Stage;
import io.gossip.spi.Arguments;
import java.time.Duration;

/**
 * The links of a few nodes are bad, all others are well; after the adverse cases of Rapid (Suresh, Malkhi, Gopalan, Porto Carreiro,
 * Lokhandwala, 2018, section 7).
 *
 * @param fault what is wrong with them
 */
public record BadLinks(LinkFault fault) implements Scenario {
    private static final Duration PHASE = Duration.ofSeconds(20);
    private static final int PHASES = 9;

    /** @throws io.gossip.InvalidValueException when the fault is null */
    public BadLinks {
        Arguments.notNull(fault, "fault");
    }

    @Override
    public String name() {
        return fault.toString();
    }

    @Override
    public String summary() {
        return "some nodes " + fault.words();
    }

    @Override
    public Duration duration() {
        return PHASE.multipliedBy(PHASES);
    }

    @Override
    public int affected(final int nodes) {
        return Share.of(nodes, 1);
    }

    @Override
    public void play(final Stage stage) {
        boolean isBad = false;
        for (int phase = 0; !stage.isOver(); phase++) {
            if (fault.isBadIn(phase) != isBad) {
                isBad = !isBad;
                turn(stage, isBad);
            }
            stage.run(stage.left().compareTo(PHASE) < 0 ? stage.left() : PHASE);
        }
        if (isBad) {
            turn(stage, false);
        }
    }

    private void turn(final Stage stage, final boolean isBad) {
        final VirtualCluster cluster = stage.cluster();
        for (final String id : stage.affected()) {
            if (isBad) {
                stage.impair(id);
                fault.begin(cluster, cluster.node(id));
            } else {
                fault.end(cluster, cluster.node(id));
                stage.relieve(id);
            }
        }
    }
}
