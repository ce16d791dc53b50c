package io.gossip.core.shell.seeds;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeAddress;
import io.gossip.SeedSource;
import io.gossip.core.shell.address.Names;
import io.gossip.core.shell.address.OwnAddress;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SeedLookupTest {
    private static final NodeAddress OWN = NodeAddress.parse("10.0.0.1:7946");

    private static String lineOf(final SeedSource source) {
        final SeedLookup asked = new SeedLookup(source, new OwnAddress(OWN, Optional.empty()), Names.SYSTEM, () -> {});
        asked.run();
        asked.run();
        return asked.line();
    }

    @Test
    void shouldSayWhatItFoundAndWhyItFoundNoMore() {
        assertEquals(
                "seeds asked, source=seeds(…) found=2 others=1",
                lineOf(() -> Set.of(OWN, NodeAddress.parse("10.0.0.2:7946"))));
        assertEquals("seeds asked, source=seeds(…) found=0 others=0: java.io.IOException: not\\u000anow", lineOf(() -> {
            throw new IOException("not\nnow");
        }));
    }

    /** An {@code Error}, too: a class that a thread factory of the application lacks, for instance. */
    @Test
    void shouldAskAgainWhenThereWasNoThreadForIt() {
        final SeedLookup asked =
                new SeedLookup(() -> Set.of(OWN), new OwnAddress(OWN, Optional.empty()), Names.SYSTEM, () -> {});
        assertFalse(asked.tryAsk(task -> {
            throw new NoClassDefFoundError("made up");
        }));
        assertTrue(asked.tryAsk(Runnable::run));
        assertEquals(1, asked.answer().number());
    }
}
