package io.gossip.core.shell.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gossip.InvalidValueException;
import io.gossip.NodeHealth;
import io.gossip.NodeHealth.Problem;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReportedHealthTest {
    private static final Problem OWN = new Problem("no-quorum", "1 of 3 members up", "start the others");
    private static final Problem SLOW = new Problem("slow", "it takes 3 s", "look at\nit");

    private NodeHealth own = new NodeHealth(true, true, "Ready.", List.of());
    private final ReportedHealth health = new ReportedHealth(() -> own);

    @Test
    void shouldAddWhatOthersReportAfterTheNodesOwn() {
        assertSame(own, health.get());
        health.replace("b", List.of(SLOW));
        final Problem shown = new Problem("slow", "it takes 3 s", "look at\\u000ait");
        assertEquals(
                new NodeHealth(true, true, "Ready, but it takes 3 s; look at\\u000ait.", List.of(shown)), health.get());

        own = new NodeHealth(true, false, "Not ready: 1 of 3.", List.of(OWN));
        assertEquals(new NodeHealth(true, false, "Not ready: 1 of 3.", List.of(OWN, shown)), health.get());
        health.replace("b", List.of());
        assertSame(own, health.get());
    }

    @Test
    void shouldBeBounded() {
        health.replace("a", Collections.nCopies(1_000, SLOW));
        assertEquals(ReportedHealth.MAX_PER_SOURCE, health.get().problems().size());
    }

    @Test
    void shouldRefuseNulls() {
        assertThrows(InvalidValueException.class, () -> health.replace(null, List.of()));
        assertThrows(InvalidValueException.class, () -> health.replace("a", null));
    }
}
