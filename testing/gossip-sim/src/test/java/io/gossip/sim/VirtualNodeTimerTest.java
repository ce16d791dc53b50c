package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.InvalidValueException;
import io.gossip.LifecycleException;
import io.gossip.NodeHealth;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Code of a module or a test, called by a virtual node in its own time. */
class VirtualNodeTimerTest {
    private static final StoreKey<String> COLOUR = StoreKey.utf8("colour");
    private static final NodeId FIRST = NodeId.of("n0");

    private final VirtualCluster cluster =
            VirtualCluster.builder().nodes(2).seed(3).start();
    private final VirtualNode node = cluster.node("n0");
    private final List<String> heard = new ArrayList<>();

    VirtualNodeTimerTest() {
        cluster.run(Duration.ofSeconds(2));
    }

    private void after(final long ms, final String what) {
        node.runAfter(
                Duration.ofMillis(ms),
                () -> heard.add(what + "@" + cluster.elapsed().toMillis()));
    }

    private void run(final long ms) {
        cluster.run(Duration.ofMillis(ms));
    }

    @Test
    void shouldCallAtTheMomentItWasToldAndInOrder() {
        after(30, "late");
        after(7, "early");
        after(7, "next");
        after(0, "now");
        assertEquals(List.of(), heard);
        run(29);
        assertEquals(List.of("now@2000", "early@2007", "next@2007"), heard);
        run(1);
        assertEquals("late@2030", heard.get(3));
    }

    @Test
    void shouldSendWhatATaskWritesAtOnce() {
        node.runAfter(Duration.ofMillis(1), () -> node.store().updateSelf(COLOUR, "green"));
        run(5);
        assertEquals("green", cluster.node("n1").store().value(FIRST, COLOUR).orElse("none"));
    }

    @Test
    void shouldWaitWhileTheProcessIsFrozenAndTheMachineSuspended() {
        after(10, "frozen");
        cluster.pause("n0");
        run(500);
        assertEquals(List.of(), heard);
        cluster.resume("n0");
        run(1);
        assertEquals(List.of("frozen@2500"), heard);

        after(10, "suspended");
        final long beforeNs = node.nanoTime() + node.suspendedTimeNs();
        cluster.suspend("n0");
        run(1_000);
        cluster.wake("n0");
        run(9);
        assertEquals(1, heard.size(), "the monotonic clock stood still");
        run(1);
        assertEquals("suspended@3511", heard.get(1));
        assertEquals(
                Duration.ofMillis(1_010).toNanos(),
                node.nanoTime() + node.suspendedTimeNs() - beforeNs,
                "the sum did not");
    }

    @Test
    void shouldForgetAllWithTheProcess() {
        node.runAfter(Duration.ofMillis(5), () -> cluster.crash("n0"));
        after(5, "after the end");
        run(100);
        assertThrows(LifecycleException.class, () -> after(1, "dead"));
        cluster.restart("n0");
        run(100);
        assertEquals(List.of(), heard);
        after(1, "new life");
        run(1);
        assertEquals(List.of("new life@2201"), heard);
    }

    @Test
    void shouldShowWhatAModuleReports() {
        final NodeHealth.Problem problem = new NodeHealth.Problem("broken", "it is broken", "mend it");
        node.reportProblems("module", List.of(problem));
        assertEquals(List.of(problem), node.reportedProblems());
        node.reportProblems("module", List.of());
        assertTrue(node.reportedProblems().isEmpty());
    }

    @Test
    void shouldRefuseBadArguments() {
        assertThrows(InvalidValueException.class, () -> node.runAfter(Duration.ofMillis(-1), () -> {}));
        assertThrows(InvalidValueException.class, () -> node.runAfter(Duration.ZERO, null));
        assertThrows(InvalidValueException.class, () -> node.reportProblems(null, List.of()));
    }
}
