package io.gossip.core.shell.system;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipException;
import io.gossip.Gossiper;
import org.junit.jupiter.api.Test;

/** The module that answers is not here. */
class ProvidersTest {
    @Test
    void shouldNameTheModuleToAddWhereNobodyAnswers() {
        final GossipException error = assertThrows(
                GossipException.class,
                () -> Gossiper.builder().nodeId("a").http("0").build());
        assertTrue(error.getMessage().contains("io.gossip:gossip-http"), error.getMessage());
    }
}
