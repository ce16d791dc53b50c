package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Generation;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.sim.VirtualCluster;
import io.gossip.sizing.JvmMemory;
import io.gossip.spi.Lane;
import io.gossip.spi.NioBuffer;
import io.gossip.store.DeltaExchange;
import io.gossip.store.KeyedHash;
import io.gossip.store.MergeOutcome;
import io.gossip.store.OwnerStore;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Prints the figures of "Sizing" in docs/operations.md, and checks its rules. The page gives the properties that select larger clusters.
 * The memory of the JVM is only printed, because it depends on the garbage collector.
 */
@Tag("long")
@Isolated("measures the memory of the JVM")
class SizingSimulation {
    private static final int VALUE_LENGTH = Integer.getInteger("sizing.valueLength", 8);
    private static final int OWNERS = Integer.getInteger("sizing.owners", 8);
    private static final int KEY_LENGTH = 10;
    private static final int IDLE_SECONDS = 10;
    private static final int WRITE_SECONDS = 2;

    // The constants of the page's rules.
    private static final int MAX_IDLE_BYTES_PER_SECOND = 500;
    private static final int BYTES_PER_WRITE = 200;
    private static final int BYTES_PER_KEY = 60;
    private static final int MEMORY_FACTOR = 2;

    static Stream<Arguments> sizes() {
        return Stream.of(System.getProperty("sizing.nodes", "100").split(",", -1))
                .map(Integer::valueOf)
                .flatMap(nodes -> Stream.of(Arguments.of(nodes, 0), Arguments.of(nodes, 50)));
    }

    @ParameterizedTest
    @MethodSource("sizes")
    void shouldSendEachWriteAboutOncePerNode(final int nodes, final int lingerMillis) {
        final JvmMemory before = JvmMemory.used();
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(nodes)
                .writeLinger(Duration.ofMillis(lingerMillis))
                .keepsEvents(false)
                .checkInterval(Duration.ofMillis(100))
                .start();
        final Duration start = cluster.await("all are UP", cluster.views()::allSeeTheLive, Duration.ofMinutes(1));
        System.out.println(
                nodes + " nodes, linger " + lingerMillis + " ms: all are UP after " + start.toMillis() + " ms");
        cluster.run(Duration.ofSeconds(30));

        final long idle =
                bytesSentDuring(cluster, () -> cluster.run(Duration.ofSeconds(IDLE_SECONDS))) / nodes / IDLE_SECONDS;
        System.out.println("  each node, idle: " + idle + " B/s, " + before.growthPerNode(nodes));

        final RefreshLoad load = new RefreshLoad(cluster, 1, VALUE_LENGTH);
        load.run(Duration.ofSeconds(1), WRITE_SECONDS); // lets the send rates adapt
        final RefreshLoad.Cost busy = load.run(Duration.ofSeconds(1), WRITE_SECONDS);
        System.out.println("  each node, all write once a second: " + busy + ", " + before.growthPerNode(nodes));

        cluster.await("all writes have arrived", cluster.views()::allHoldTheSame, Duration.ofSeconds(5));
        assertTrue(idle <= MAX_IDLE_BYTES_PER_SECOND, () -> "idle=" + idle);
        final long estimate = (long) nodes * (RefreshLoad.KEY.name().length() + VALUE_LENGTH + BYTES_PER_WRITE);
        if (lingerMillis == 0) {
            assertEquals(1, (double) busy.bytes() / estimate, 0.25, "the traffic relative to the page's estimate");
        } else {
            assertTrue(busy.bytes() <= 1.25 * estimate && busy.maxMillis() <= lingerMillis + 10, busy::toString);
        }
    }

    @ParameterizedTest
    @CsvSource({"20, 49990", "1000, 990", "10000, 90"})
    void shouldHoldRecordsOfOneMegabyteWithinTheEstimate(final int keys, final int valueLength) {
        final StoreLimits limits = StoreLimits.defaults().withMaxKeysPerOwner(keys);
        final NodeId readerId = NodeId.of("reader");
        final NioBuffer channel = NioBuffer.allocate(128 * 1024);
        final JvmMemory before = JvmMemory.used();
        final OwnerStore reader = open(readerId, limits);
        for (int i = 0; i < OWNERS; i++) {
            final NodeId ownerId = NodeId.of("n" + i);
            final OwnerStore owner = open(ownerId, limits);
            final DeltaExchange atOwner = new DeltaExchange(owner, readerId);
            final DeltaExchange atReader = new DeltaExchange(reader, ownerId);
            final byte[] value = new byte[valueLength];
            // The reader loads the whole record, and then follows an overwrite of every key in twenty steps.
            for (int write = 1; write <= 2 * keys; write++) {
                value[0] = (byte) (write / keys);
                owner.self().put(StoreKey.bytes("key-" + (100_000 + write % keys)), value);
                if (write >= keys && write % (keys / 20) == 0) {
                    catchUp(atOwner, atReader, channel);
                }
            }
        }
        final long direct = JvmMemory.used().direct() - before.direct();
        System.out.println(OWNERS + " replicas of " + keys + " keys: " + direct / 1_000 + " kB of direct memory");

        final long used = reader.replica().usedMemory();
        final long data = (long) OWNERS * keys * (KEY_LENGTH + valueLength + BYTES_PER_KEY);
        assertTrue(used <= MEMORY_FACTOR * data, () -> "used=" + used + " data=" + data);
    }

    private static long bytesSentDuring(final VirtualCluster cluster, final Runnable phase) {
        final long before = bytesSent(cluster);
        phase.run();
        return bytesSent(cluster) - before;
    }

    private static long bytesSent(final VirtualCluster cluster) {
        return cluster.totalTraffic(Lane.BEST_EFFORT)
                .plus(cluster.totalTraffic(Lane.RELIABLE))
                .bytesSent();
    }

    private static OwnerStore open(final NodeId id, final StoreLimits limits) {
        return OwnerStore.create(id, new Generation(1, 1), KeyedHash.of("sizing", "v1"), limits, 1);
    }

    private static void catchUp(final DeltaExchange atOwner, final DeltaExchange atReader, final NioBuffer channel) {
        MergeOutcome outcome;
        do {
            final int digestLength = atReader.writeDigest(channel, 0);
            final int deltaLength = atOwner.writeDelta(channel, 0, digestLength, channel, 0, channel.capacity());
            outcome = atReader.merge(channel, 0, deltaLength);
        } while (outcome == MergeOutcome.STAGED);
        assertEquals(MergeOutcome.PUBLISHED, outcome);
    }
}
