package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.LimitExceededException;
import io.gossip.duties.Duties;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What a member takes is told as soon as there is room for it, in the member's record and in memory. */
@Timeout(60)
@Tag("long")
class UntoldDutyTest {
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    /** The whole record, and a shorter one. */
    private static final int TRIES = 2;

    /** What is thrown when the record is written, if anything. */
    private final AtomicReference<Throwable> failure = new AtomicReference<>();

    private final CountDownLatch refused = new CountDownLatch(TRIES);

    static List<Throwable> failures() {
        return List.of(
                new LimitExceededException("too many keys, keys=1001 maxKeysPerOwner=1000"),
                new OutOfMemoryError("Java heap space"));
    }

    private Gossiper limited(final Gossiper node) {
        return (Gossiper) Proxy.newProxyInstance(
                Gossiper.class.getClassLoader(), new Class<?>[] {Gossiper.class}, (proxy, method, arguments) -> {
                    if (failure.get() != null && method.getName().equals("updateSelf")) {
                        refused.countDown();
                        throw failure.get();
                    }
                    try {
                        return method.invoke(node, arguments);
                    } catch (final InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    @ParameterizedTest
    @MethodSource("failures")
    void shouldTakeADutyWhenThereIsRoomToSaySo(final Throwable thrown) throws InterruptedException {
        try (Gossiper node = DutyNodes.node("a", 1);
                Duties duties = Duties.of(limited(node), "a")) {
            node.start();
            duties.offer("mail", DutyNodes.IDLE);
            assertTrue(node.await(seen -> duties.holder("mail").isPresent(), PATIENCE));
            failure.set(thrown);
            duties.offer("report", DutyNodes.IDLE);
            assertTrue(refused.await(PATIENCE.toSeconds(), TimeUnit.SECONDS));
            failure.set(null);
            assertTrue(node.await(seen -> duties.holder("report").isPresent(), PATIENCE));
        }
    }
}
