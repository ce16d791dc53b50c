package io.gossip.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Generation;
import io.gossip.NodeId;
import io.gossip.spi.NioBuffer;
import io.gossip.store.OwnerScript.Step;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;

/** Checks the guarantees of the merge through the byte form, against the oracle of {@link MergeProperties}. */
final class DeltaExchangeProperties {
    private static final Comparator<OwnerSnapshot> BY_AGE = Comparator.nullsFirst(
            Comparator.comparing(OwnerSnapshot::generation).thenComparingLong(OwnerSnapshot::version));

    @Provide
    Arbitrary<List<List<Step>>> generations() {
        return OwnerScript.steps().list().ofMinSize(1).ofMaxSize(3);
    }

    @Property(tries = 500)
    void shouldShowOnlyPublishedVersionsAndConvergeWhenMessagesAreLostRepeatedAndReordered(
            @ForAll("generations") final List<List<Step>> generations,
            @ForAll @IntRange(min = 87, max = 200) final int maxLength,
            @ForAll final Random random) {
        final Channel channel = new Channel(maxLength);
        long counter = 1;
        for (final List<Step> steps : generations) {
            channel.owner.relive(new Generation(++counter, random.nextLong()));
            for (final Step step : steps) {
                channel.owner.run(List.of(step));
                while (random.nextInt(4) > 0) {
                    if (channel.sent.isEmpty() || random.nextInt(3) == 0) {
                        channel.sendDigest();
                    } else {
                        channel.deliver(random.nextBoolean() ? 0 : random.nextInt(channel.sent.size()));
                    }
                }
            }
        }
        // The record has at most 11 entries. It may have to be sent once as a snapshot, and once in its last version.
        for (int i = 0; i < 22; i++) {
            channel.sendDigest();
            channel.deliver(0);
            channel.deliver(0);
        }
        assertEquals(channel.owner.seen(), OwnerScript.seenBy(channel.reader));
    }

    /** Keeps all messages, newest first, so that any of them can be delivered at any time. */
    private static final class Channel {
        final OwnerScript owner = new OwnerScript(new Generation(1, 1));
        final OwnRecordStore reader = OwnerScript.replica("r");
        final List<byte[]> sent = new ArrayList<>();
        private final DeltaExchange atOwner = new DeltaExchange(owner.own(), NodeId.of("r"));
        private final DeltaExchange atReader = new DeltaExchange(reader, OwnerScript.OWNER);
        private final NioBuffer out;

        Channel(final int maxLength) {
            out = NioBuffer.allocate(maxLength);
        }

        void sendDigest() {
            send(atReader.writeDigest(out, 0));
        }

        void deliver(final int age) {
            final NioBuffer in = NioBuffer.wrapping(sent.get(age));
            if (in.capacity() == DeltaExchange.DIGEST_LENGTH) {
                send(atOwner.writeDelta(in, 0, in.capacity(), out, 0, out.capacity()));
                return;
            }
            final OwnerSnapshot before = OwnerScript.seenBy(reader);
            final MergeOutcome outcome = atReader.merge(in, 0, in.capacity());
            final OwnerSnapshot after = OwnerScript.seenBy(reader);
            assertTrue(outcome != MergeOutcome.REFUSED);
            assertNull(owner.history().judge(after, false));
            assertEquals(outcome == MergeOutcome.PUBLISHED ? 1 : 0, Integer.signum(BY_AGE.compare(after, before)));
        }

        private void send(final int length) {
            if (length != 0) {
                sent.add(0, Arrays.copyOf(out.byteArray(), length));
            }
        }
    }
}
