package io.gossip.core.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.gossip.BackPressureException;
import io.gossip.MembershipMode;
import io.gossip.NodeConfig;
import io.gossip.StoreKey;
import io.gossip.Topic;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.messenger.event.EventRetention;
import io.gossip.store.ChunkBuffer;
import io.gossip.store.EventLog;
import io.gossip.store.OwnerDigest;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The cost of reading events, and publishers that are descheduled between two steps of a publish. */
class NodeEventsTest {
    private static final Topic<byte[]> TOPIC = Topic.bytes("news");
    private static final StoreKey<Long> KEY = StoreKey.int64("offset");

    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final Net net = new Net();
    private final Net.Peer publisher = net.start(0, config(0));
    private final Net.Peer subscriber = net.start(1, config(1), 0);

    NodeEventsTest() {
        net.run(Duration.ofSeconds(10));
    }

    private static NodeConfig config(final int n) {
        return Cluster.config(n).membershipMode(MembershipMode.OPEN).build();
    }

    private static List<Long> listen(final Net.Peer peer) {
        final List<Long> numbers = new ArrayList<>();
        peer.memory.messenger().subscribe(TOPIC, message -> numbers.add(message.number()));
        return numbers;
    }

    /** Merges the publisher's new writes into the subscriber, runs its duty cycle, and returns the bytes that both have allocated. */
    private long replicate() {
        final OwnerDigest digest = new OwnerDigest();
        final ChunkBuffer delta = ChunkBuffer.unlimited();
        publisher.memory.self().tryFold();
        subscriber.node.replica().digest(publisher.memory.owners.hash().of(publisher.id()), digest);
        publisher.node.replica().cut(digest, delta);
        final long before = threads.getCurrentThreadAllocatedBytes();
        subscriber.node.replica().merge(delta);
        subscriber.node.doWork(net.nowNs);
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    @Test
    void shouldCopyNoValuesToTheHeapWhenReadingEvents() {
        final List<Long> received = listen(subscriber);
        for (int i = 0; i < 200; i++) {
            publisher.memory.store().updateSelf(StoreKey.bytes("page/" + i), new byte[60_000]);
        }
        publisher.memory.messenger().publish(TOPIC, new byte[1]);
        final long allocated = replicate();
        assertEquals(List.of(1L), received);
        assertTrue(allocated < 2_000_000, "allocated=" + allocated);
    }

    @Test
    void shouldAllocateNothingForASubscriptionWhenAPeerOnlyWritesValues() {
        final long unsubscribed = bytesPerWrite();
        listen(subscriber);
        final long subscribed = bytesPerWrite();
        assertTrue(subscribed <= unsubscribed, "subscribed=" + subscribed + " unsubscribed=" + unsubscribed);
    }

    private long bytesPerWrite() {
        long fewest = Long.MAX_VALUE;
        for (long i = 0; i < 20; i++) {
            publisher.memory.store().updateSelf(KEY, i);
            fewest = Math.min(fewest, replicate());
            assertEquals(i, subscriber.memory.store().values(KEY).get(publisher.id()));
        }
        return fewest;
    }

    @Test
    void shouldQueueOwnEventsBeforePublishReturns() {
        final List<Long> received = listen(publisher);
        publisher.memory.messenger().publish(TOPIC, new byte[1]);
        assertEquals(List.of(1L), received);
        publisher.memory.store().updateSelf(batch -> batch.put(KEY, 1L).publish(TOPIC, new byte[1]));
        assertEquals(List.of(1L, 2L), received);
    }

    /** An overwriter that delivered the event would hold a lock that the protocol thread needs. */
    @Test
    void shouldLeaveTheEventOfADescheduledPublisherToTheProtocolThreadWhenOverwriting() {
        final List<Long> received = listen(publisher);
        publisher.memory.store().updateSelf(KEY, 1L);
        publisher.memory.self().publish(TOPIC, new byte[1]);
        publisher.memory.store().updateSelf(KEY, 2L);
        assertEquals(List.of(), received);

        net.run(Duration.ofMillis(100));
        assertEquals(List.of(1L), received, "the event is queued before its slot is released");
    }

    @Test
    void shouldReleaseTheSlotWhenTheNumberOfAnEventIsNotedLongAfterItsVersion() throws ReflectiveOperationException {
        final byte[] large = new byte[40_000];
        final Field last = EventLog.class.getDeclaredField("last");
        last.setAccessible(true);
        publisher.memory.messenger().publish(TOPIC, large);
        last.setLong(publisher.memory.self().events(), 0);
        net.run(Duration.ofSeconds(1));
        last.setLong(publisher.memory.self().events(), 1);
        assertThrows(
                BackPressureException.class, () -> publisher.memory.messenger().publish(TOPIC, large));

        net.run(publisher.node.config().intervals().tick().multipliedBy(EventRetention.HELD_TICKS));
        assertEquals(2, publisher.memory.messenger().publish(TOPIC, large));
    }

    @Test
    void shouldKeepAnEventThatIsPublishedInTheDutyCycleOfTheCleanUp() {
        final List<Long> received = listen(subscriber);
        publisher.memory.messenger().publish(TOPIC, new byte[1]);
        net.run(publisher.memory.messageLimits().keepEvents());
        // The retention task has decided to clean up, and takes the writers' lock just after this publish.
        publisher.memory.messenger().publish(TOPIC, new byte[1]);
        publisher.memory.self().tryCleanEvents();
        net.run(Duration.ofSeconds(1));
        assertEquals(List.of(1L, 2L), received);
    }
}
