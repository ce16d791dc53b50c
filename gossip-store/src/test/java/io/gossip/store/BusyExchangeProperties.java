package io.gossip.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Generation;
import io.gossip.LimitExceededException;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.spi.NioBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

/** Checks the progress and the memory of exchanges whose record changes faster than it is sent, so that they need snapshots. */
@Tag("long")
final class BusyExchangeProperties {
    private static final NodeId OWNER = NodeId.of("owner");
    private static final NodeId READER = NodeId.of("reader");
    private static final int KEYS = 30;
    private static final int DELTA_LENGTH = 16_000;

    /** Enough for several transfers of the largest record. */
    private static final int ROUND_TRIPS = 150;

    /** Further keys that keep the record from being transferred. */
    enum Obstacle {
        NONE(0, 0),
        VALUE_LENGTH(1, 13_000),
        KEY_COUNT(60, 1),
        MEMORY(55, 12_000),
        BUFFER_LENGTH(1, DELTA_LENGTH);

        final int keys;
        final int valueLength;

        Obstacle(final int keys, final int valueLength) {
            this.keys = keys;
            this.valueLength = valueLength;
        }
    }

    @Property(tries = 150)
    void shouldCatchUpInBoundedMemoryAfterRefusalsAndDroppedExchanges(
            @ForAll final Obstacle obstacle,
            @ForAll @IntRange(min = 1, max = 3) final int connections,
            @ForAll final Random random) {
        final Stores stores = new Stores(connections, random);
        final int faultPercent = random.nextInt(3) * 10;
        stores.run(random.nextInt(30), faultPercent);
        for (int i = 0; i < obstacle.keys; i++) {
            stores.owner.self().put(StoreKey.bytes("x" + i), new byte[obstacle.valueLength]);
        }
        stores.run(random.nextInt(100), faultPercent);
        for (int i = 0; i < obstacle.keys; i++) {
            stores.owner.self().remove(StoreKey.bytes("x" + i));
        }
        if (random.nextBoolean()) {
            stores.owner.self().tryPurge(stores.owner.self().version());
        }

        final long fitting = stores.owner.self().version();
        stores.run(ROUND_TRIPS, 0);
        final OwnerSnapshot shown = stores.reader.reader().snapshot(OWNER);
        assertTrue(shown != null && shown.version() >= fitting, "no progress while the owner writes");
        stores.owner.replica().release(READER);
        assertEquals(0, stores.owner.replica().usedMemory());

        stores.connect(0);
        for (int i = 0; i < ROUND_TRIPS; i++) {
            stores.deliver(0, stores.deliver(0, stores.digest(0)));
        }
        assertEquals(
                stores.owner.reader().snapshot(OWNER), stores.reader.reader().snapshot(OWNER));
    }

    private static final class Stores {
        private static final byte[] NOTHING = {};

        final OwnerStore owner = open(OWNER, StoreLimits.defaults());
        final OwnerStore reader = open(
                READER,
                StoreLimits.defaults()
                        .withMaxKeysPerOwner(KEYS + 55)
                        .withMaxValueLength(12_000)
                        .withMaxMemory(1 << 20));
        private final DeltaExchange[] atOwner;
        private final DeltaExchange[] atReader;
        private final Random random;
        private final NioBuffer out = NioBuffer.allocate(DELTA_LENGTH);
        private final List<byte[]> sent = new ArrayList<>();
        private int maxSnapshotLength;

        Stores(final int connections, final Random random) {
            this.random = random;
            atOwner = new DeltaExchange[connections];
            atReader = new DeltaExchange[connections];
            for (int i = 0; i < connections; i++) {
                connect(i);
            }
            write(KEYS);
        }

        private static OwnerStore open(final NodeId id, final StoreLimits limits) {
            return OwnerStore.create(id, new Generation(1, 1), KeyedHash.of("c", "v"), limits, 7);
        }

        void connect(final int connection) {
            atOwner[connection] = new DeltaExchange(owner, READER);
            atReader[connection] = new DeltaExchange(reader, OWNER);
        }

        private void write(final int count) {
            for (int i = 0; i < count; i++) {
                owner.self().put(StoreKey.bytes("k" + random.nextInt(KEYS)), new byte[2_000]);
            }
            final View view = new View();
            ((OwnRecordStore) owner).record(OWNER).show(view);
            // Large blocks are rounded up to a size class.
            maxSnapshotLength = Math.max(maxSnapshotLength, DeltaSnapshot.lengthOf(view, 0, view.version()) * 3 / 2);
        }

        void run(final int roundTrips, final int faultPercent) {
            for (int i = 0; i < roundTrips; i++) {
                write(10);
                final int connection = random.nextInt(atOwner.length);
                final byte[] delta = deliver(connection, carry(connection, digest(connection), faultPercent));
                deliver(connection, carry(connection, delta, faultPercent));
                // The owner has no replica, so this is the memory of snapshots. A dropped one may await its
                // replacement.
                assertTrue(
                        owner.replica().usedMemory() <= (2L * atOwner.length - 1) * maxSnapshotLength,
                        "snapshots accumulate");
            }
        }

        /** Returns what arrives in place of a message. The connection may be replaced meanwhile. */
        private byte[] carry(final int connection, final byte[] message, final int faultPercent) {
            sent.add(message);
            if (random.nextInt(100) >= faultPercent) {
                return message;
            }
            if (random.nextBoolean()) {
                connect(connection);
            }
            return random.nextBoolean() ? NOTHING : sent.get(random.nextInt(sent.size()));
        }

        byte[] digest(final int connection) {
            return Arrays.copyOf(out.byteArray(), atReader[connection].writeDigest(out, 0));
        }

        /** Passes a message to the end for which it is meant, and returns the answer. */
        byte[] deliver(final int connection, final byte[] message) {
            final NioBuffer in = NioBuffer.wrapping(message);
            if (message.length != DeltaExchange.DIGEST_LENGTH) {
                atReader[connection].merge(in, 0, message.length);
                return NOTHING;
            }
            try {
                return Arrays.copyOf(
                        out.byteArray(), atOwner[connection].writeDelta(in, 0, message.length, out, 0, DELTA_LENGTH));
            } catch (final LimitExceededException e) {
                return NOTHING;
            }
        }
    }
}
