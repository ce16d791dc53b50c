package io.gossip.core.seal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReplayWindowTest {
    @Test
    void shouldTakeEachNumberOnceWhateverTheirOrder() {
        final Random random = new Random(3);
        for (int run = 0; run < 200; run++) {
            final ReplayWindow seen = new ReplayWindow();
            final Set<Long> taken = new HashSet<>();
            long highest = random.nextInt(1_000);
            seen.tryAdd(highest);
            taken.add(highest);
            final int spread = 1 + random.nextInt(300);
            for (int i = 0; i < 2_000; i++) {
                final long number = Math.max(0, highest + random.nextInt(spread) - spread / 2);
                highest = Math.max(highest, number);
                final boolean isNew = highest - number < ReplayWindow.SPAN && !taken.contains(number);
                assertEquals(isNew, seen.tryAdd(number), "number=" + number + " highest=" + highest);
                taken.add(number);
            }
        }
    }

    @Test
    void shouldTakeNothingFarBelowWhereItBegan() {
        final ReplayWindow seen = new ReplayWindow();
        assertTrue(seen.tryAdd(1_000));
        assertFalse(seen.tryAdd(1_000 - ReplayWindow.SPAN));
        assertTrue(seen.tryAdd(1_001 - ReplayWindow.SPAN));
        assertFalse(seen.tryAdd(1_000));
    }
}
