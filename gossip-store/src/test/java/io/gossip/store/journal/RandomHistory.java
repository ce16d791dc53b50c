package io.gossip.store.journal;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeAddress;
import io.gossip.StoreKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Builds a directory by random runs of a node, with batches, rewrites, records of several MiB, renamed clusters, clean stops and crashes.
 * Each start asserts that nothing confirmed was lost.
 */
final class RandomHistory {
    private static final int LARGE_LENGTH = 60_000;

    private final Path directory;
    private final SplittableRandom random;
    private final PowerLossDisk disk;
    private final boolean hasLargeValues;
    private JournalOwner owner = DurableNode.OWNER;
    private final Map<String, String> values = new TreeMap<>();

    /** The last confirmed state, and those that were being written since. */
    private final List<Map<String, String>> possible = new ArrayList<>(List.of(Map.of()));

    /** The state at the end of the last rewrite and of each later record, by position. */
    private final TreeMap<Long, Map<String, String>> states = new TreeMap<>();

    private long rewriteCount;
    private long counter;

    RandomHistory(final Path directory, final SplittableRandom random) {
        this.directory = directory;
        this.random = random;
        this.disk = new PowerLossDisk(directory, random);
        this.hasLargeValues = random.nextInt(10) == 0;
    }

    NavigableMap<Long, Map<String, String>> states() {
        return states;
    }

    long counter() {
        return counter;
    }

    Journal open() {
        return Journal.open(directory, owner, random, disk);
    }

    /** Runs the node until a random call to the disk, at which the process is killed or the power fails. */
    void runUntilCrash() throws IOException {
        disk.crashAfter(random.nextInt(80));
        try {
            run(random.nextBoolean());
            if (random.nextBoolean()) {
                final String name = "c".repeat(random.nextInt(4)) + counter;
                owner = new JournalOwner(owner.nodeId(), name, Optional.of(owner.clusterId()));
            }
        } catch (final ScriptedDisk.Crash expected) {
            // The next start checks the directory.
        }
        disk.crashAfter(-1);
        if (random.nextInt(3) > 0) {
            disk.losePower();
        }
    }

    /** Runs the node. Without a clean stop, it is killed after its last write. */
    void run(final boolean stopsCleanly) throws IOException {
        try (DurableNode node = DurableNode.start(open())) {
            assertTrue(node.journal().counter() > counter, "a generation is used twice");
            values.clear();
            values.putAll(node.values());
            assertTrue(possible.contains(values), "a confirmed write is lost, or a batch is incomplete");
            rewriteCount = 0;
            onConfirmed(node);
            for (int steps = random.nextInt(12); steps > 0; steps--) {
                change(node);
                possible.add(Map.copyOf(values));
                node.confirm();
                onConfirmed(node);
            }
            if (stopsCleanly) {
                node.checkpoint();
                onConfirmed(node);
            }
        }
    }

    private void onConfirmed(final DurableNode node) throws IOException {
        counter = node.journal().counter();
        possible.clear();
        possible.add(Map.copyOf(values));
        if (rewriteCount != node.journal().rewriteCount()) {
            rewriteCount = node.journal().rewriteCount();
            states.clear();
            states.put(disk.rewrittenLength(), possible.get(0));
        }
        states.put(Files.size(directory.resolve(JournalDescriptor.STATE_FILE)), possible.get(0));
    }

    private void change(final DurableNode node) throws IOException {
        switch (random.nextInt(10)) {
            case 0 -> {
                node.outbid(counter + 1);
                onConfirmed(node);
            }
            case 1 -> {
                batch(node, 8, 20);
                node.store().self().tryPurge(node.store().self().version());
            }
            case 2 -> node.peers(List.of(new NodeAddress("127.0.0.1", random.nextInt(1, 100))));
            case 3 -> batch(node, 100, hasLargeValues ? LARGE_LENGTH : 300);
            case 4, 5 -> batch(node, random.nextInt(2, 10), random.nextInt(2_000));
            default -> batch(node, 1, random.nextInt(80));
        }
    }

    private void batch(final DurableNode node, final int count, final int length) {
        final String value = random.nextLong() + "x".repeat(length);
        node.store().self().batch(batch -> {
            for (int i = 0; i < count; i++) {
                final String key = "k" + random.nextInt(10 + count);
                if (random.nextInt(6) == 0) {
                    batch.remove(StoreKey.utf8(key));
                    values.remove(key);
                } else {
                    batch.put(StoreKey.utf8(key), value);
                    values.put(key, value);
                }
            }
        });
    }
}
