package io.gossip.spring;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PollerTest {
    @Test
    void shouldContinueWhenACheckThrowsACheckedException() throws InterruptedException {
        assertRunsAgainAfter(() -> PollerTest.<RuntimeException>throwUnchecked(new IOException("as in Kotlin")));
    }

    @Test
    void shouldContinueWhenACheckSetsTheInterruptFlag() throws InterruptedException {
        assertRunsAgainAfter(() -> Thread.currentThread().interrupt());
    }

    private static void assertRunsAgainAfter(final Runnable fault) throws InterruptedException {
        final CountDownLatch checks = new CountDownLatch(2);
        final Poller poller = Poller.start("poller", Duration.ofMillis(1), () -> {
            checks.countDown();
            if (checks.getCount() == 1) {
                fault.run();
            }
        });
        try (poller) {
            assertTrue(checks.await(30, TimeUnit.SECONDS));
        }
    }

    @SuppressWarnings("unchecked")
    private static <T extends Throwable> void throwUnchecked(final Throwable thrown) throws T {
        throw (T) thrown;
    }
}
