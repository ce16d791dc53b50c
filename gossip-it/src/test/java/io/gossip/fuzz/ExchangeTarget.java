package io.gossip.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.Generation;
import io.gossip.LifecycleException;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.spi.NioBuffer;
import io.gossip.store.DeltaExchange;
import io.gossip.store.KeyedHash;
import io.gossip.store.MergeOutcome;
import io.gossip.store.OwnerSnapshot;
import io.gossip.store.OwnerStore;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.zip.CRC32C;

/** Passes each input to a {@link DeltaExchange} with a correct checksum, so that it reaches the code behind that check. */
final class ExchangeTarget implements FuzzTarget {
    private static final NodeId OWNER = NodeId.of("owner");
    private static final NodeId READER = NodeId.of("reader");
    private static final int INPUTS_PER_REPLICA = 16;

    private final OwnerStore owner = open(OWNER);
    private final OwnerStore reader = open(READER);
    private final DeltaExchange atOwner = new DeltaExchange(owner, READER);
    private final DeltaExchange atReader = new DeltaExchange(reader, OWNER);
    private final NioBuffer out = NioBuffer.allocate(150);
    private final List<byte[]> samples = new ArrayList<>();
    private int inputs;

    ExchangeTarget() {
        for (int i = 0; i < 24; i++) {
            owner.self().put(StoreKey.utf8("k" + i % 5), "value " + i);
            if (i % 6 == 5) {
                owner.self().remove(StoreKey.utf8("k" + i % 5));
                owner.self().tryPurge(owner.self().version() - i % 4 / 2);
            }
            final int digestLength = atReader.writeDigest(out, 0);
            samples.add(Arrays.copyOf(out.byteArray(), digestLength));
            final int length = atOwner.writeDelta(out, 0, digestLength, out, 0, out.capacity());
            samples.add(Arrays.copyOf(out.byteArray(), length));
            atReader.merge(out, 0, length);
        }
    }

    private static OwnerStore open(final NodeId id) {
        return OwnerStore.create(
                id,
                new Generation(5, 5),
                KeyedHash.of("c", "v1"),
                StoreLimits.defaults().withMaxKeysPerOwner(6),
                7);
    }

    static List<byte[]> samples() {
        return new ExchangeTarget().samples;
    }

    @Override
    public void read(final byte[] input) {
        if (inputs++ % INPUTS_PER_REPLICA == 0) {
            // Otherwise one high generation would make the replica ignore all further inputs.
            reader.replica().release(OWNER);
            reader.replica().hold(OWNER);
        }
        final NioBuffer in = NioBuffer.wrapping(input.clone());
        if (input.length >= Integer.BYTES) {
            final CRC32C crc = new CRC32C();
            crc.update(input, Integer.BYTES, input.length - Integer.BYTES);
            in.putInt(0, (int) crc.getValue(), ByteOrder.LITTLE_ENDIAN);
        }
        final OwnerSnapshot before = reader.reader().snapshot(OWNER);
        final MergeOutcome outcome = atReader.merge(in, 0, input.length);
        assertEquals(
                outcome != MergeOutcome.PUBLISHED,
                Objects.equals(before, reader.reader().snapshot(OWNER)));
        try {
            atOwner.writeDelta(in, 0, input.length, out, 0, out.capacity());
        } catch (final LifecycleException peerIsAhead) {
            assertEquals(DeltaExchange.DIGEST_LENGTH, input.length);
        }
    }
}
