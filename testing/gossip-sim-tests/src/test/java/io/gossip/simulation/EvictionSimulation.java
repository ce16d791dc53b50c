package io.gossip.simulation;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.spi.Lane;
import io.gossip.store.DirectMemoryFaults;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When the records of members that have left give way to a refused one. {@link HistorySimulation} covers the order of evictions. */
@Tag("long")
class EvictionSimulation {
    private static final int PART_LENGTH = 50_000;
    private static final int LARGE_LENGTH = 500_000;
    private static final StoreLimits LIMITS = StoreLimits.defaults().withMaxValueLength(LARGE_LENGTH);

    private StoreLimits limits;
    private VirtualCluster cluster;
    private VirtualNode reader;
    private boolean isShort;

    /** Only the reader has the limit. */
    private void start(final int maxKiB) {
        limits = LIMITS.withMaxMemory((long) maxKiB << 10);
        cluster = VirtualCluster.builder()
                .nodes("reader")
                .seed(1)
                .configure(node -> node.limits(limits))
                .start();
        limits = LIMITS;
        reader = cluster.node("reader");
        DirectMemoryFaults.inject(reader, () -> isShort);
    }

    private static StoreKey<byte[]> part(final int number) {
        return StoreKey.bytes("part/" + number);
    }

    private void add(final String id, final int parts, final int length) {
        cluster.add(id)
                .store()
                .updateSelf(batch -> IntStream.range(0, parts).forEach(i -> batch.put(part(i), new byte[length])));
        cluster.run(ofSeconds(1));
    }

    private void runJob(final String id, final int parts, final int length) {
        add(id, parts, length);
        cluster.leave(id);
        cluster.run(ofSeconds(3));
    }

    private boolean holds(final String owner) {
        return reader.store().value(NodeId.of(owner), part(0)).isPresent();
    }

    private long refusals() {
        return reader.node().counters().value(NodeCounter.CHUNKS_REFUSED);
    }

    @Test
    void shouldKeepSmallResultsWhenARecordCanNeverFit() {
        start(1_024);
        IntStream.range(0, 10).forEach(i -> runJob("job" + i, 1, 100));

        add("large", 30, PART_LENGTH);
        cluster.run(ofMinutes(1));

        assertTrue(refusals() > 0);
        assertEquals(10, IntStream.range(0, 10).filter(i -> holds("job" + i)).count());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 20, 29})
    void shouldKeepSmallResultsWhenDirectMemoryIsBrieflyShort(final int seconds) {
        start(65_536);
        runJob("job", 1, 1_000);
        isShort = true;
        add("large", 30, PART_LENGTH);
        cluster.run(ofSeconds(seconds - 1));
        isShort = false;

        assertTrue(refusals() > 0);
        cluster.await("the record", () -> holds("large"), ofSeconds(35));
        assertTrue(holds("job"));
    }

    @Test
    void shouldLoadEachResultAtOnceWhenEarlierJobsHaveFilledTheDirectMemory() {
        start(65_536);
        IntStream.range(0, 10).forEach(i -> runJob("old" + i, 1, PART_LENGTH));
        isShort = true;
        assertResultsArrive(20, PART_LENGTH);
    }

    @Test
    void shouldLoadEachSmallResultWhenLiveMembersNearlyFillTheStore() {
        start(1_024);
        IntStream.range(0, 20).forEach(i -> add("pod" + i, 1, PART_LENGTH));
        assertResultsArrive(30, 2_000);
    }

    private void assertResultsArrive(final int jobs, final int length) {
        for (int i = 0; i < jobs; i++) {
            runJob("job" + i, 1, length);
            assertTrue(holds("job" + i), "job" + i);
        }
        assertFalse(holds("job0"), "the memory has run out");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldLoadRefusedRecordsWhenLeavesMakeRoom(final int surge) {
        start(4_096);
        int pods = 0;
        do {
            // A single value arrives in one piece, so that every attempt needs the same memory.
            add("pod" + pods, 1, LARGE_LENGTH);
        } while (holds("pod" + pods++));
        final int first = pods - 1;
        IntStream.range(1, surge).forEach(i -> add("pod" + (first + i), 1, LARGE_LENGTH));
        cluster.run(ofSeconds(90));
        assertFalse(holds("pod" + first));

        IntStream.range(0, surge).forEach(i -> cluster.leave("pod" + i));

        cluster.await(
                "the records", () -> IntStream.range(0, surge).allMatch(i -> holds("pod" + (first + i))), ofSeconds(2));
    }

    @Test
    void shouldTryOnceWhenALeaveMakesTooLittleRoomAndNotWhenJobsComeAndGo() {
        start(4_096);
        add("old", 2, PART_LENGTH);
        add("large", 100, PART_LENGTH);
        cluster.run(ofSeconds(90));
        final long before = cluster.traffic("reader", Lane.RELIABLE).bytesReceived();

        cluster.leave("old");
        cluster.run(ofSeconds(60));

        final long received = cluster.traffic("reader", Lane.RELIABLE).bytesReceived() - before;
        assertTrue(received > 0 && received <= 101 * PART_LENGTH, "received=" + received);
        final long refusals = refusals();
        IntStream.range(0, 5).forEach(i -> runJob("job" + i, 2, PART_LENGTH));
        assertEquals(refusals, refusals());
    }
}
