package io.gossip.it.contract;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.AgentMode;
import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.StoreKey;
import io.gossip.it.TransportUnderTest;
import io.gossip.it.node.NodeSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Nodes whose threads poll instead of blocking, on every transport. */
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
class IdleStrategyIT {
    private static final StoreKey<String> KEY = StoreKey.utf8("role");
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** Counts its calls, and throws at the first one. */
    private static final class Counting implements IdleStrategy {
        final AtomicInteger idles = new AtomicInteger();
        final AtomicInteger resets = new AtomicInteger();

        @Override
        public void idle(final int workCount) {
            if (workCount > 0) {
                reset();
            } else {
                idle();
            }
        }

        @Override
        public void idle() {
            if (idles.incrementAndGet() == 1) {
                throw new IllegalStateException("thrown by a test");
            }
            LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(200));
        }

        @Override
        public void reset() {
            resets.incrementAndGet();
        }
    }

    private static GossiperBuilder builder(final String id, final TransportUnderTest transport) {
        return NodeSettings.open(id, transport.transportName(), true).toBuilder();
    }

    @ParameterizedTest
    @EnumSource
    void shouldReplicateAndRestartWhilePolling(final TransportUnderTest transport) {
        final Counting strategy = new Counting();
        try (Gossiper a = builder("a", transport).idleStrategy("backoff").build();
                Gossiper b = builder("b", transport).idleStrategy(strategy).build()) {
            a.start();
            for (final String value : List.of("first run", "second run")) {
                b.start(a.address());
                a.updateSelf(KEY, value);
                assertTrue(b.await(store -> store.value(a.nodeId(), KEY).equals(Optional.of(value)), PATIENCE));
                b.stop(PATIENCE);
                assertTrue(strategy.resets.getAndSet(0) > 0, value);
            }
        }
        assertTrue(strategy.idles.get() > 1);
    }

    @Test
    void shouldAskAnInvokerToRunAeronsDriverTenTimesASecond() {
        try (Gossiper node = builder("a", TransportUnderTest.AERON)
                .agentMode(AgentMode.INVOKER)
                .build()) {
            node.start();
            node.doWork();
            assertTrue(node.idleTimeNs() <= TimeUnit.MILLISECONDS.toNanos(100));
        }
    }
}
