package io.gossip.core.messenger.unicast.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.BitSet;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeduplicationWindowTest {
    @ParameterizedTest(name = "stride of {0}")
    @ValueSource(ints = {1, 63, 1_000})
    void shouldRejectEveryDuplicateAndAcceptWhatItPromises(final int stride) {
        final SplittableRandom random = new SplittableRandom(stride);
        final DeduplicationWindow window = new DeduplicationWindow();
        final BitSet accepted = new BitSet();
        for (int highest = 0; highest < 100_000; highest++) {
            final int overtakers = Math.min(highest, random.nextInt(1 << random.nextInt(17)));
            final int position = highest - overtakers;
            final boolean isNew = window.tryAdd((long) position * stride);
            if (accepted.get(position) || DeduplicationWindow.remembers(overtakers, (long) overtakers * stride)) {
                assertEquals(!accepted.get(position), isNew);
            }
            if (isNew) {
                accepted.set(position);
            }
        }
        assertTrue(window.forgottenUpTo > 0);
    }
}
