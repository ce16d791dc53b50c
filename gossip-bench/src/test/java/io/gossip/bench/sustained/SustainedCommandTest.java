package io.gossip.bench.sustained;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class SustainedCommandTest {
    private final StringWriter err = new StringWriter();

    @TempDir
    private Path folder;

    /** Two nodes that share their memory, and whose writes block for a given time. */
    private record BlockingStore(AtomicLongArray values, long putNs) implements ReplicatedStore {
        @Override
        public void put(final int owner, final int key, final long value) {
            Schedule.parkUntil(System.nanoTime() + putNs);
            values.set(owner * KEYS + key, value);
        }

        @Override
        public long get(final int reader, final int owner, final int key) {
            return values.get(owner * KEYS + key);
        }

        @Override
        public void close() {}
    }

    @Test
    void shouldMeasureFromTheIntendedTimeWhenWritesBlock() throws Exception {
        final ReplicatedStore store = new BlockingStore(new AtomicLongArray(2 * ReplicatedStore.KEYS), 30_000_000);
        try (LoadGenerator load = new LoadGenerator(store, 2, 1)) {
            final LoadGenerator.Result result = load.run(100, 100);

            assertEquals(20, result.stalenessNs().size());
            // The tenth write is due after 90 ms, and cannot end before 300 ms.
            assertTrue(result.stalenessNs().stream().anyMatch(ns -> ns >= 210_000_000), result::toString);
        }
    }

    @Test
    void shouldCountWhatTheWritersAllocateButNotTheSampler() throws Exception {
        final ReplicatedStore values = new BlockingStore(new AtomicLongArray(2 * ReplicatedStore.KEYS), 0);
        final AtomicReference<byte[]> garbage = new AtomicReference<>();
        final ReplicatedStore store = new ReplicatedStore() {
            @Override
            public void put(final int owner, final int key, final long value) {
                garbage.set(new byte[1_000_000]);
                values.put(owner, key, value);
            }

            @Override
            public long get(final int reader, final int owner, final int key) {
                garbage.set(new byte[50_000]);
                return values.get(reader, owner, key);
            }

            @Override
            public void close() {}
        };
        try (LoadGenerator load = new LoadGenerator(store, 2, 1)) {
            final LoadGenerator.Result result = load.run(100, 100);

            assertEquals(result.written() * 1e6, (double) result.allocatedBytes(), 1e7);
        }
    }

    @Test
    void shouldReplicateABurstOfSeveralDatagramsOverBareSockets() throws Exception {
        try (ReplicatedStore store = StoreKind.SOCKETS.start(3);
                LoadGenerator load = new LoadGenerator(store, 3, 1)) {
            for (int key = 1; key <= 150; key++) {
                store.put(1, key, -key);
            }
            load.drain();

            for (int key = 1; key <= 150; key++) {
                assertEquals(-key, store.get(0, 1, key));
                assertEquals(-key, store.get(2, 1, key));
                assertEquals(0, store.get(0, 2, key));
            }
        }
    }

    @Test
    void shouldDrainWhenAWriteIsLost() throws Exception {
        final ReplicatedStore values = new BlockingStore(new AtomicLongArray(2 * ReplicatedStore.KEYS), 0);
        final ReplicatedStore store = new ReplicatedStore() {
            private int writes;

            @Override
            public void put(final int owner, final int key, final long value) {
                if (writes++ > 0) {
                    values.put(owner, key, value);
                }
            }

            @Override
            public long get(final int reader, final int owner, final int key) {
                return values.get(reader, owner, key);
            }

            @Override
            public void close() {}
        };
        try (LoadGenerator load = new LoadGenerator(store, 2, 1)) {
            load.drain();

            assertEquals(1, store.get(1, 0, 0));
        }
    }

    @Test
    void shouldCountOverwrittenValuesButNotThoseOfAnEarlierRun() {
        final Schedule schedule = new Schedule(2, 1_000, 5_000, 0, 700);

        assertEquals(0, schedule.writesUpTo(699));
        assertEquals(1, schedule.writesUpTo(schedule.value(999)));
        assertEquals(3, schedule.writesUpTo(schedule.value(2_000)));
    }

    @Test
    void shouldPoolRoundsAndShowTimeouts() {
        final Totals totals = new Totals();
        totals.add(
                new LoadGenerator.Result(1_000_000_000, 300, 300, 100_000_000, 40, 600, List.of(500_000L, 500_000L)),
                30_000);
        totals.add(
                new LoadGenerator.Result(1_000_000_000, 300, 180, 300_000_000, 0, 300, List.of(Schedule.TIMEOUT_NS)),
                60_000);

        assertEquals(List.of("80", "0.50", "over 1,000", "20", "150", "1.5", "2"), totals.cells(3));
    }

    @Test
    void shouldNameTheRangeWhenARateIsZero() {
        assertEquals(2, execute("--rates=100,0"));
        assertTrue(err.toString().contains("rates=0; use 1 to"), err::toString);
    }

    @Test
    void shouldNameTheRemedyWhenTheJarIsMissing() {
        assertEquals(1, execute("--only=hazelcast", "--jars=" + folder.resolve("none")));
        assertTrue(err.toString().contains("gossip-bench/target/peers"), err::toString);
    }

    @Test
    @Tag("long")
    @Tag("full")
    void shouldReportRealNodesAndLeaveNoProcess() throws Exception {
        assertEquals(
                0, execute("--only=udp", "--rates=100", "--seconds=1", "--rounds=1", "--warm-up=0"), err::toString);

        final String report = Files.readString(folder.resolve("sustained.md"));
        assertTrue(report.matches("(?s).*\\| gossip over UDP \\| 100 \\| [1-9].*"), report);
        final var chart = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(folder.resolve("sustained.svg").toFile());
        assertEquals(2, chart.getElementsByTagName("polyline").getLength());
        assertFalse(ProcessHandle.current()
                .descendants()
                .anyMatch(child -> child.info().commandLine().orElse("").contains(StoreHost.class.getName())));
    }

    private int execute(final String... arguments) {
        return new CommandLine(new SustainedCommand())
                .setOut(new PrintWriter(new StringWriter()))
                .setErr(new PrintWriter(err, true))
                .execute(Stream.concat(Stream.of(arguments), Stream.of("--out=" + folder))
                        .toArray(String[]::new));
    }
}
