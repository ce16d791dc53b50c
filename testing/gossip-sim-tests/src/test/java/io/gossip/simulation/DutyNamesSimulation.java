package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.InvalidValueException;
import io.gossip.LifecycleException;
import io.gossip.NodeId;
import io.gossip.duties.Duties;
import io.gossip.sim.VirtualCluster;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Names of duties: those of two applications do not meet, and a member may have many. */
@Tag("long")
class DutyNamesSimulation {
    private static final Duration DUTY_TIME = Duration.ofSeconds(3);
    private static final String[] VOTERS = {"n0", "n1", "n2"};
    private static final int MANY = 1_000;

    private final VirtualCluster cluster =
            VirtualCluster.builder().nodes(5).seed(1).keepsEvents(false).start();

    private Duties duties(final String id) {
        return Duties.of(cluster.node(id), DUTY_TIME, VOTERS);
    }

    private void vote() {
        for (final String voter : VOTERS) {
            duties(voter);
        }
    }

    @Test
    void shouldLetTwoApplicationsHaveDutiesOfOneName() {
        vote();
        final Duties shop = duties("n3").application("shop");
        final Duties bank = duties("n4").application("bank");
        shop.offer("report", DutyHealthSimulation.IDLE);
        bank.offer("report", DutyHealthSimulation.IDLE);
        cluster.run(Duration.ofSeconds(5));
        assertEquals(Optional.of(NodeId.of("n3")), shop.holder("report"));
        assertEquals(Optional.of(NodeId.of("n4")), bank.holder("report"));
    }

    /** Both would write one record, and each would leave out what the other has. */
    @Test
    void shouldRefuseASecondDutiesOfOneNode() {
        final Duties first = duties("n3");
        final LifecycleException error = assertThrows(LifecycleException.class, () -> duties("n3"));
        assertTrue(error.getMessage().contains("n3"), error::getMessage);
        first.close();
        cluster.run(Duration.ofSeconds(1));
        duties("n3");
    }

    @Test
    void shouldTellOthersOfAThousandDuties() {
        vote();
        final Duties many = duties("n3");
        for (int i = 0; i < MANY; i++) {
            many.offer("report of the customer " + i, DutyHealthSimulation.IDLE);
        }
        final Duties seen = duties("n4");
        cluster.run(Duration.ofSeconds(6));
        for (int i = 0; i < MANY; i++) {
            assertEquals(Optional.of(NodeId.of("n3")), seen.holder("report of the customer " + i));
        }
        final InvalidValueException error =
                assertThrows(InvalidValueException.class, () -> offerLongNames(many), "nobody could hear of them");
        assertTrue(error.getMessage().contains("30000"), error::getMessage);
    }

    /** All its locks would be more than a value holds. */
    @Test
    void shouldTellOfItsDutiesWhateverElseItHas() {
        vote();
        final Duties many = duties("n3");
        for (int i = 0; i < 1_500; i++) {
            final Object _ = many.takeLater("lock of the customer number " + i, Duration.ofHours(1), Duration.ZERO);
            if (i < 2 || i % 20 == 0) {
                cluster.run(Duration.ofMillis(i < 2 ? 4_000 : 20));
            }
        }
        cluster.run(Duration.ofSeconds(2));
        many.offer("report", DutyHealthSimulation.IDLE);
        cluster.run(Duration.ofSeconds(2));
        assertEquals(Optional.of(NodeId.of("n3")), many.holder("report"));
    }

    private static void offerLongNames(final Duties duties) {
        for (int i = 0; i < MANY; i++) {
            duties.offer("x".repeat(190) + i, DutyHealthSimulation.IDLE);
        }
    }
}
