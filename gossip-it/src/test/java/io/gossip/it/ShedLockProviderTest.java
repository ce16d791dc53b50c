package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.duties.Duties;
import io.gossip.duties.FencedLock;
import io.gossip.duties.LockAttempt;
import io.gossip.duties.LockAttempt.Outcome;
import io.gossip.duties.shedlock.GossipLockProvider;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.test.support.AbstractExtensibleLockProviderIntegrationTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;

/** ShedLock's own provider tests on three UDP nodes. Each call goes to the next node. */
@Tag("long")
@Timeout(180)
class ShedLockProviderTest extends AbstractExtensibleLockProviderIntegrationTest {
    private static final int NODE_COUNT = 3;
    /** Allows for a busy machine, and is too short for a lease or any of the tests' locks to expire. */
    private static final Duration RELEASE_DELAY = Duration.ofMillis(500);

    private static final List<Gossiper> NODES = new ArrayList<>();
    private static final List<Duties> DUTIES = new ArrayList<>();
    private static final AtomicInteger CALLS = new AtomicInteger();

    @BeforeAll
    static void start() {
        for (int i = 0; i < NODE_COUNT; i++) {
            final Gossiper node = Gossiper.node("s" + i)
                    .transport("udp")
                    .bind("127.0.0.1:0")
                    .expectedMembers(NODE_COUNT)
                    .toleratedPause(Duration.ofSeconds(5))
                    .build();
            NODES.add(node);
            // Some of the tests never unlock.
            DUTIES.add(Duties.of(node, "s[0-2]").handOverTimeout(Duration.ofMillis(100)));
            if (i == 0) {
                node.start();
            } else {
                node.start(NODES.get(0).address());
            }
        }
        NODES.forEach(node -> assertTrue(node.await(store -> node.health().ready(), Duration.ofSeconds(60))));
    }

    @AfterAll
    static void stop() {
        DUTIES.forEach(Duties::close);
        NODES.forEach(Gossiper::close);
    }

    private static Duties next() {
        return DUTIES.get(CALLS.getAndIncrement() % NODE_COUNT);
    }

    @Override
    protected ExtensibleLockProvider getLockProvider() {
        return configuration -> new GossipLockProvider(next()).lock(configuration);
    }

    @Override
    protected void assertUnlocked(final String name) {
        assertEquals(Outcome.ACQUIRED, probe(name, RELEASE_DELAY));
    }

    @Override
    protected void assertLocked(final String name) {
        assertEquals(Outcome.HELD_BY_ANOTHER, probe(name, Duration.ZERO));
    }

    private static Outcome probe(final String name, final Duration timeout) {
        final LockAttempt attempt =
                next().lock(name, Duration.ofMinutes(1)).acquireAsync(timeout).join();
        attempt.lock().ifPresent(FencedLock::unlock);
        return attempt.outcome();
    }
}
