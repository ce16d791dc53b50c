package io.gossip.core.shell.lifecycle;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.AgentMode;
import io.gossip.NodeConfig;
import io.gossip.NodeId;
import org.junit.jupiter.api.Test;

class RunningMarkTest {
    private static RunningMark deployment() {
        return new RunningMark(NodeConfig.builder(NodeId.of("deployed-again")).build(), AgentMode.OWN_THREAD);
    }

    @Test
    void shouldTellEachLaterDeploymentOfTheOneThatWasNotClosed() {
        final RunningMark leaked = deployment();
        assertTrue(leaked.trySet());
        for (int i = 0; i < 2; i++) {
            final RunningMark next = deployment();
            assertFalse(next.trySet());
            next.clear();
        }
        leaked.clear();
        final RunningMark last = deployment();
        assertTrue(last.trySet());
        leaked.clear();
        assertFalse(deployment().trySet(), "a second close of an earlier one changes nothing");
        last.clear();
    }
}
